// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel's chaincode definitions and parsed policies at one height. They are immutable, so any thread may read them.
#pragma once
#include <set>

#include "fabric/config/channel_config.hpp"
#include "fabric/lifecycle/records.hpp"

namespace hanse::fabric {

// Returns the policy, or null if it is malformed or refers to a policy that the channel lacks.
PolicyPtr policy_of(const ApplicationPolicy& policy, const ChannelConfig& config);

struct Collection {
  StaticCollection config;
  PolicyPtr members;                     // If null, the collection has no members.
  std::set<std::string> organisations;   // The MSPs that `members` names. Use admits() to authorise a peer.
  std::optional<PolicyPtr> endorsement;  // If not set, the chaincode's policy applies.

  bool admits(const IdentityPtr& client) const { return members && members->is_satisfied_by(Signers(client)); }
};

// Returns the collection as it was defined when that block was validated, with the MSPs of `config`. Returns nothing
// for an implicit collection and for one that was not defined then.
std::optional<Collection> collection_at(const Scope& scope, std::uint64_t block, const ChannelConfig& config,
                                        RowReader& reader);

// Fails with not_supported if the definition names an endorsement or validation plugin other than the built-in one.
Result<void> check_plugins(const DefinitionArgs& definition);

struct Definition {
  DefinitionArgs committed;
  PolicyPtr endorsement;  // Null if the policy is malformed. No endorsement satisfies it then.
  std::map<std::string, Collection> collections;
  std::optional<std::string> package_id;  // Not set unless this peer's organisation has approved the definition.
  bool lacks_approval = false;            // True if this peer has only the hashes of its organisation's approval.
};

struct Definitions {
  // Reads all committed definitions. Fails only if the database does.
  static Result<std::shared_ptr<const Definitions>> read(ViewPtr view, const ChannelConfig& config,
                                                         const std::string& own_msp_id);

  const Definition* find(const std::string& name) const;  // Also finds `_lifecycle`. Returns null if undefined.
  const Collection* find(const Scope& scope) const;       // Also finds implicit collections.
  bool is_member(const Scope& scope, const std::string& msp_id) const;  // False if the collection is undefined.

  std::map<std::string, Definition> chaincodes;
  std::map<StateKey, Version> sequences;  // Caches the versions of the sequence keys, which every transaction reads.
  Definition lifecycle;
  std::map<std::string, Collection> implicit;
  bool has_expiry = false;
};

// A channel at a peer after one block.
struct ChannelState {
  ViewPtr view;
  ConfigPtr config;
  std::shared_ptr<const Definitions> definitions;  // Consecutive states share unchanged definitions.
};

}  // namespace hanse::fabric
