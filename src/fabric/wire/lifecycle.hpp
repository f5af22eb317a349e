// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Definitions of chaincodes on the wire: the arguments and results of `_lifecycle`, and how its state holds them.
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

struct MemberPolicy {
  std::optional<SignaturePolicyEnvelope> signature_policy;
  bool operator==(const MemberPolicy&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.signature_policy); }
};

struct StaticCollection {
  std::string name;
  std::optional<MemberPolicy> members;
  std::int32_t required_peer_count = 0, maximum_peer_count = 0;
  std::uint64_t block_to_live = 0;
  bool member_only_read = false, member_only_write = false;
  std::optional<ApplicationPolicy> endorsement_policy;
  bool operator==(const StaticCollection&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.name), field(2, self.members), field(3, self.required_peer_count);
    field(4, self.maximum_peer_count), field(5, self.block_to_live), field(6, self.member_only_read);
    field(7, self.member_only_write), field(8, self.endorsement_policy);
  }
};

struct CollectionConfig {
  std::optional<StaticCollection> collection;
  bool operator==(const CollectionConfig&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.collection); }
};

struct CollectionConfigs {
  std::vector<CollectionConfig> configs;
  bool operator==(const CollectionConfigs&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.configs); }
};

struct ChaincodeSource {
  std::optional<Empty> unavailable;
  std::optional<TextValue> package_id;
  static void fields(auto& self, auto&& field) { field(1, self.unavailable), field(2, self.package_id); }
};

// The arguments for approving a definition, checking its commit readiness and committing it.
struct DefinitionArgs {
  std::int64_t sequence = 0;
  std::string name, version, endorsement_plugin, validation_plugin, validation_parameter;
  std::optional<CollectionConfigs> collections;
  bool init_required = false;
  std::optional<ChaincodeSource> source;
  static void fields(auto& self, auto&& field) {
    field(1, self.sequence), field(2, self.name), field(3, self.version), field(4, self.endorsement_plugin);
    field(5, self.validation_plugin), field(6, self.validation_parameter), field(7, self.collections);
    field(8, self.init_required), field(9, self.source);
  }
};

struct ListedDefinition {
  std::string name;
  std::int64_t sequence = 0;
  std::string version, endorsement_plugin, validation_plugin, validation_parameter;
  std::optional<CollectionConfigs> collections;
  bool init_required = false;
  std::optional<ChaincodeSource> source;
  static void fields(auto& self, auto&& field) {
    field(1, self.name), field(2, self.sequence), field(3, self.version), field(4, self.endorsement_plugin);
    field(5, self.validation_plugin), field(6, self.validation_parameter), field(7, self.collections);
    field(8, self.init_required), field(9, self.source);
  }
};

struct ListedDefinitions {
  std::vector<ListedDefinition> definitions;
  static void fields(auto& self, auto&& field) { field(1, self.definitions); }
};

// Field 8 is the approvals of a committed definition, and the source of an approved one.
template <class Last>
struct QueriedDefinition {
  std::int64_t sequence = 0;
  std::string version, endorsement_plugin, validation_plugin, validation_parameter;
  std::optional<CollectionConfigs> collections;
  bool init_required = false;
  Last last;
  static void fields(auto& self, auto&& field) {
    field(1, self.sequence), field(2, self.version), field(3, self.endorsement_plugin);
    field(4, self.validation_plugin), field(5, self.validation_parameter), field(6, self.collections);
    field(7, self.init_required), field(8, self.last);
  }
};

using Approvals = std::map<std::string, bool>;

struct DefinitionName {
  std::string name;
  std::int64_t sequence = 0;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.sequence); }
};

struct Mismatches {
  std::vector<std::string> items;
  static void fields(auto& self, auto&& field) { field(1, self.items); }
};

struct CommitReadiness {
  Approvals approvals;
  std::map<std::string, Mismatches> mismatches;
  static void fields(auto& self, auto&& field) { field(1, self.approvals), field(2, self.mismatches); }
};

struct ChaincodeName {
  std::string name, version;
  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.version); }
};

// Also encodes the responses of lscc.
struct ChaincodeNames {
  std::vector<ChaincodeName> chaincodes;
  static void fields(auto& self, auto&& field) { field(1, self.chaincodes); }
};

struct InstalledChaincode {
  std::string package_id, label;
  std::map<std::string, ChaincodeNames> references;
  static void fields(auto& self, auto&& field) {
    field(1, self.package_id), field(2, self.label), field(3, self.references);
  }
};

struct InstalledChaincodes {
  std::vector<InstalledChaincode> chaincodes;
  static void fields(auto& self, auto&& field) { field(1, self.chaincodes); }
};

struct EndorsementInfo {
  std::string version;
  bool init_required = false;
  std::string plugin;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.init_required), field(3, self.plugin);
  }
};

struct ValidationInfo {
  std::string plugin, parameter;
  static void fields(auto& self, auto&& field) { field(1, self.plugin), field(2, self.parameter); }
};

struct StateMetadata {
  std::string datatype;
  std::vector<std::string> field_names;
  static void fields(auto& self, auto&& field) { field(1, self.datatype), field(2, self.field_names); }
};

struct StateData {
  std::optional<std::int64_t> number;
  std::optional<std::string> bytes, text;
  static void fields(auto& self, auto&& field) { field(1, self.number), field(2, self.bytes), field(3, self.text); }
};

}  // namespace hanse::fabric
