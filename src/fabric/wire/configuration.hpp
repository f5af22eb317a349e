// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration of a channel on the wire: its tree, the values in it, policies and MSPs.
#pragma once
#include "fabric/wire/block.hpp"

namespace hanse::fabric {

// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class PrincipalKind : std::int32_t { role = 0, unit = 1, identity = 2, anonymity = 3, combined = 4 };
// NOLINTNEXTLINE(performance-enum-size): the wire may bring any number of 32 bits
enum class Role : std::int32_t { member = 0, admin = 1, client = 2, peer = 3, orderer = 4 };

struct MspPrincipal {
  PrincipalKind kind{};
  std::string principal;
  bool operator==(const MspPrincipal&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.kind), field(2, self.principal); }
};

struct MspRole {
  std::string msp_id;
  Role role{};
  static void fields(auto& self, auto&& field) { field(1, self.msp_id), field(2, self.role); }
};

struct OrganizationUnit {
  std::string msp_id, unit, certifiers;
  static void fields(auto& self, auto&& field) {
    field(1, self.msp_id), field(2, self.unit), field(3, self.certifiers);
  }
};

struct CombinedPrincipal {
  std::vector<MspPrincipal> principals;
  static void fields(auto& self, auto&& field) { field(1, self.principals); }
};

struct SignaturePolicy;

struct NOutOf {
  std::int32_t n = 0;
  std::vector<SignaturePolicy> rules;
  bool operator==(const NOutOf&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.n), field(2, self.rules); }
};

struct SignaturePolicy {
  std::optional<std::int32_t> signed_by;
  std::optional<NOutOf> n_out_of;
  bool operator==(const SignaturePolicy&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.signed_by), field(2, self.n_out_of); }
};

struct SignaturePolicyEnvelope {
  std::int32_t version = 0;
  std::optional<SignaturePolicy> rule;
  std::vector<MspPrincipal> identities;
  bool operator==(const SignaturePolicyEnvelope&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.rule), field(3, self.identities);
  }
};

inline constexpr std::int32_t kAny = 0, kAll = 1, kMajority = 2;

struct ImplicitMetaPolicy {
  std::string sub_policy;
  std::int32_t rule = 0;
  static void fields(auto& self, auto&& field) { field(1, self.sub_policy), field(2, self.rule); }
};

inline constexpr std::int32_t kSignaturePolicy = 1, kImplicitMetaPolicy = 3;

struct TypedPolicy {
  std::int32_t type = 0;
  std::string value;
  bool operator==(const TypedPolicy&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.value); }
};

struct ApplicationPolicy {
  std::optional<SignaturePolicyEnvelope> signature_policy;
  std::optional<std::string> reference;
  bool operator==(const ApplicationPolicy&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.signature_policy), field(2, self.reference); }
};

struct ConfigValue {
  std::uint64_t version = 0;
  std::string value, mod_policy;
  bool operator==(const ConfigValue&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.value), field(3, self.mod_policy);
  }
};

struct ConfigPolicy {
  std::uint64_t version = 0;
  std::optional<TypedPolicy> policy;
  std::string mod_policy;
  bool operator==(const ConfigPolicy&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.policy), field(3, self.mod_policy);
  }
};

struct ConfigGroup {
  std::uint64_t version = 0;
  std::map<std::string, ConfigGroup> groups;
  std::map<std::string, ConfigValue> values;
  std::map<std::string, ConfigPolicy> policies;
  std::string mod_policy;
  bool operator==(const ConfigGroup&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.version), field(2, self.groups), field(3, self.values), field(4, self.policies);
    field(5, self.mod_policy);
  }
};

struct Config {
  std::uint64_t sequence = 0;
  ConfigGroup channel_group;
  bool operator==(const Config&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.sequence), field(2, self.channel_group); }
};

struct ConfigEnvelope {
  Config config;
  std::optional<Envelope> last_update;
  static void fields(auto& self, auto&& field) { field(1, self.config), field(2, self.last_update); }
};

struct ConfigUpdate {
  std::string channel_id;
  std::optional<ConfigGroup> read_set, write_set;
  static void fields(auto& self, auto&& field) {
    field(1, self.channel_id), field(2, self.read_set), field(3, self.write_set);
  }
};

struct ConfigSignature {
  std::string signature_header, signature;
  static void fields(auto& self, auto&& field) { field(1, self.signature_header), field(2, self.signature); }
};

struct ConfigUpdateEnvelope {
  std::string config_update;
  std::vector<ConfigSignature> signatures;
  static void fields(auto& self, auto&& field) { field(1, self.config_update), field(2, self.signatures); }
};

// Encodes any message whose only field is a string, such as HashingAlgorithm and BatchTimeout.
struct TextValue {
  std::string text;
  static void fields(auto& self, auto&& field) { field(1, self.text); }
};

// Encodes BlockDataHashingStructure.
struct NumberValue {
  std::uint32_t number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.number); }
};

struct Addresses {
  std::vector<std::string> addresses;
  static void fields(auto& self, auto&& field) { field(1, self.addresses); }
};

struct Capabilities {
  std::map<std::string, Empty> names;
  static void fields(auto& self, auto&& field) { field(1, self.names); }
};

struct Acls {
  std::map<std::string, TextValue> policies;
  static void fields(auto& self, auto&& field) { field(1, self.policies); }
};

struct AnchorPeer {
  std::string host;
  std::int32_t port = 0;
  static void fields(auto& self, auto&& field) { field(1, self.host), field(2, self.port); }
};

struct AnchorPeers {
  std::vector<AnchorPeer> peers;
  static void fields(auto& self, auto&& field) { field(1, self.peers); }
};

struct BatchSize {
  std::uint32_t max_message_count = 0, absolute_max_bytes = 0, preferred_max_bytes = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.max_message_count), field(2, self.absolute_max_bytes), field(3, self.preferred_max_bytes);
  }
};

struct ConsensusType {
  std::string type, metadata;
  std::int32_t state = 0;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.metadata), field(3, self.state); }
};

struct RaftConsenter {
  std::string host;
  std::uint32_t port = 0;
  std::string client_tls_cert, server_tls_cert;
  static void fields(auto& self, auto&& field) {
    field(1, self.host), field(2, self.port), field(3, self.client_tls_cert), field(4, self.server_tls_cert);
  }
};

struct RaftOptions {
  std::string tick_interval;
  std::uint32_t election_tick = 0, heartbeat_tick = 0, max_inflight_blocks = 0, snapshot_interval_size = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.tick_interval), field(2, self.election_tick), field(3, self.heartbeat_tick);
    field(4, self.max_inflight_blocks), field(5, self.snapshot_interval_size);
  }
};

struct RaftMetadata {
  std::vector<RaftConsenter> consenters;
  std::optional<RaftOptions> options;
  static void fields(auto& self, auto&& field) { field(1, self.consenters), field(2, self.options); }
};

struct BftConsenter {
  std::uint32_t id = 0;
  std::string host;
  std::uint32_t port = 0;
  std::string msp_id, identity, client_tls_cert, server_tls_cert;
  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.host), field(3, self.port), field(4, self.msp_id), field(5, self.identity);
    field(6, self.client_tls_cert), field(7, self.server_tls_cert);
  }
};

struct BftConsenters {
  std::vector<BftConsenter> consenters;
  static void fields(auto& self, auto&& field) { field(1, self.consenters); }
};

struct UnitIdentifier {
  std::string certificate, unit;
  static void fields(auto& self, auto&& field) { field(1, self.certificate), field(2, self.unit); }
};

struct NodeUnits {
  bool enable = false;
  std::optional<UnitIdentifier> client, peer, admin, orderer;
  static void fields(auto& self, auto&& field) {
    field(1, self.enable), field(2, self.client), field(3, self.peer), field(4, self.admin), field(5, self.orderer);
  }
};

struct CryptoConfig {
  std::string signature_hash_family, identifier_hash_function;
  static void fields(auto& self, auto&& field) {
    field(1, self.signature_hash_family), field(2, self.identifier_hash_function);
  }
};

struct FabricMspConfig {
  std::string name;
  std::vector<std::string> root_certs, intermediate_certs, admins, revocation_lists;
  std::vector<UnitIdentifier> units;
  std::optional<CryptoConfig> crypto;
  std::vector<std::string> tls_root_certs, tls_intermediate_certs;
  std::optional<NodeUnits> node_units;
  static void fields(auto& self, auto&& field) {
    field(1, self.name), field(2, self.root_certs), field(3, self.intermediate_certs), field(4, self.admins);
    field(5, self.revocation_lists), field(7, self.units), field(8, self.crypto), field(9, self.tls_root_certs);
    field(10, self.tls_intermediate_certs), field(11, self.node_units);
  }
};

struct MspConfig {
  std::int32_t type = 0;
  std::string config;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.config); }
};

}  // namespace hanse::fabric
