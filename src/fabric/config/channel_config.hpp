// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration of a channel at one sequence, read from its tree. It never changes; any thread.
#pragma once
#include "fabric/msp/msp.hpp"
#include "fabric/msp/signatures.hpp"
#include "fabric/policy/policy.hpp"
#include "protocol/consensus_kind.hpp"

namespace hanse::fabric {

inline constexpr const char *kApplication = "Application", *kOrderer = "Orderer";
inline constexpr const char *kReaders = "/Channel/Application/Readers", *kWriters = "/Channel/Application/Writers";

struct Organisation {
  std::string group;  // its name in the tree
  std::string msp_id;
  std::vector<std::string> addresses;  // of its anchor peers, or of its orderers
};

struct ConsenterEntry {
  std::uint32_t id = 0;  // under BFT
  std::string address;
  std::string identity;  // under BFT, serialized
  PublicKey tls_key;     // Identity::key_id of its client certificate
  PublicKey vote_key;    // under BFT that of its identity, else the same
  bool operator==(const ConsenterEntry&) const = default;
};

struct ChannelConfig {
  // Errors: bad_config, and not_supported for a capability or a kind of consensus that is not known.
  static Result<std::shared_ptr<const ChannelConfig>> from(std::string channel_id, Config tree);
  static Result<std::shared_ptr<const ChannelConfig>> from(const Block& config_block);

  PolicyPtr policy(const std::string& path) const;  // "/Channel/Application/Writers"; null: there is none
  // Whether that policy lets one signer through, whose signature holds. Errors: refused.
  Result<void> check(const std::string& path, const IdentityPtr& signer) const;
  // The same for a resource such as "event/Block", whose policy the channel may have replaced.
  Result<void> check_access(const std::string& resource, const std::string& fallback, const IdentityPtr& signer) const;
  const Organisation* organisation(const std::string& msp_id) const;  // of peers
  std::string tls_authorities(const std::vector<Organisation>& of) const;
  bool has_capability(const std::string& name) const { return application_capabilities.names.contains(name); }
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
};

using ConfigPtr = std::shared_ptr<const ChannelConfig>;  // shared by all that work at its sequence

// The signer, if it is known and its signature holds; else nobody.
IdentityPtr signer_of(const ChannelConfig& config, SignatureCache& cache, const std::string& serialized,
                      MessageParts message, std::string_view signature);

}  // namespace hanse::fabric
