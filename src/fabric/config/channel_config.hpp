// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parsed configuration of a channel at one sequence number. It is immutable, so any thread may read it.
#pragma once
#include "fabric/msp/msp.hpp"
#include "fabric/msp/signatures.hpp"
#include "fabric/policy/policy.hpp"
#include "protocol/consensus_kind.hpp"

namespace hanse::fabric {

inline constexpr const char *kApplication = "Application", *kOrderer = "Orderer";
inline constexpr const char *kReaders = "/Channel/Application/Readers", *kWriters = "/Channel/Application/Writers";

// The Application capability that enables Fabric's validation rules. Fabric accepts and ignores this one, and releases
// of Hanse that lack those rules stop at it.
inline constexpr const char* kFabricRulesCapability = "V1_1_RESOURCETREE_EXPERIMENTAL";

// The Application capability with which Hanse's orderers create only blocks and configurations that Fabric's peers
// accept. V2_0 implies it in Fabric, and the orderers of older Hanse releases reject it.
inline constexpr const char* kFabricPeersCapability = "V1_1_PVTDATA_EXPERIMENTAL";

// Which implementation ordered a channel's block 1. A channel that began under Fabric needs no capability.
enum class Origin : std::uint8_t { hanse, fabric, fabric_with_couchdb };

struct Organisation {
  std::string group;  // The name of its group in the configuration tree.
  std::string msp_id;
  std::vector<std::string> addresses;  // The addresses of its anchor peers or its orderers.
};

struct ConsenterEntry {
  std::uint32_t id = 0;  // Set only under BFT.
  std::string address;
  std::string identity;  // A SerializedIdentity. Set only under BFT.
  PublicKey tls_key;     // The Identity::key_id of its TLS client certificate.
  PublicKey vote_key;    // The key of `identity` under BFT, and `tls_key` under Raft.
  bool operator==(const ConsenterEntry&) const = default;
};

struct ChannelConfig {
  // Parses a configuration and validates it as a peer does. An orderer must also check `orderable`. Errors: bad_config,
  // not_supported (an unknown capability).
  static Result<std::shared_ptr<const ChannelConfig>> from(std::string channel_id, Config tree,
                                                           Origin origin = Origin::hanse);
  static Result<std::shared_ptr<const ChannelConfig>> from(const Block& config_block, Origin origin = Origin::hanse);

  // Returns the policy at a path such as "/Channel/Application/Writers", or null if there is none.
  PolicyPtr policy(const std::string& path) const;
  // Fails with refused unless the signer alone satisfies the policy. The caller must have verified the signature.
  Result<void> check(const std::string& path, const IdentityPtr& signer) const;
  // Like check(), for a resource such as "event/Block". Uses the policy `fallback` unless an ACL names another.
  Result<void> check_access(const std::string& resource, const std::string& fallback, const IdentityPtr& signer) const;
  const Organisation* organisation(const std::string& msp_id) const;  // Returns the peer organisation, or null.
  std::string tls_authorities(const std::vector<Organisation>& of) const;
  bool has_capability(const std::string& name) const { return application_capabilities.names.contains(name); }
  bool has_v2_lifecycle() const { return has_capability("V2_0") || has_capability("V2_5"); }
  std::string describe_consensus() const;

  std::string id;
  Config tree;
  std::unique_ptr<const MspSet> msps;
  std::map<std::string, PolicyPtr> policies;
  std::vector<Organisation> peers, orderers;
  Capabilities application_capabilities;
  Acls acls;
  ConsensusKind consensus = ConsensusKind::raft;
  bool is_in_maintenance = false;
  std::vector<ConsenterEntry> consenters;
  BatchSize batch;
  std::int64_t batch_timeout_ms = 0;  // rounded up
  Origin origin = Origin::hanse;
  ValidationRules rules = ValidationRules::legacy;  // They apply to the blocks that follow this configuration.
  Result<void> orderable;                           // An error if Hanse's orderers cannot run this configuration.
};

using ConfigPtr = std::shared_ptr<const ChannelConfig>;  // All readers of this sequence share ownership.

// Hanse's orderers append this to the OrdererBlockMetadata of a channel that began under Fabric, which ignores it.
struct OriginMark {
  bool began_under_fabric = false;
  static void fields(auto& self, auto&& field) { field(1000, self.began_under_fabric); }
};

// Returns true if one of Fabric's orderers created this block, which follows `config`, or if it has an OriginMark. The
// caller must have verified the block's signatures, which cover the metadata that shows it.
bool began_under_fabric(const Block& block, const ChannelConfig& config);

// Returns the signer's identity, or null if the identity is unknown or the signature is invalid.
IdentityPtr signer_of(const ChannelConfig& config, SignatureCache& cache, const std::string& serialized,
                      MessageParts message, std::string_view signature);

}  // namespace hanse::fabric
