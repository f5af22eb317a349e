// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The chaincodes of a channel as of one block, with their policies read. They never change; any thread.
#pragma once
#include <set>

#include "fabric/config/channel_config.hpp"
#include "fabric/lifecycle/records.hpp"

namespace hanse::fabric {

PolicyPtr policy_of(const ApplicationPolicy& policy, const ChannelConfig& config);  // null: it cannot be read

struct Collection {
  StaticCollection config;
  PolicyPtr members;                     // null: nobody
  std::set<std::string> organisations;   // named by `members`; only peers that it admits are sent the data
  std::optional<PolicyPtr> endorsement;  // none: the chaincode's counts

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
  PolicyPtr endorsement;  // null: it cannot be read, so nothing satisfies it
  std::map<std::string, Collection> collections;
  std::optional<std::string> package_id;  // none: this peer's organisation has not approved the definition
  bool lacks_approval = false;            // its organisation has approved, and this peer has only the hashes of that
};

struct Definitions {
  // Errors: those of the store.
  static Result<std::shared_ptr<const Definitions>> read(ViewPtr view, const ChannelConfig& config,
                                                         const std::string& own_msp_id);

  const Definition* find(const std::string& name) const;  // also `_lifecycle`
  const Collection* find(const Scope& scope) const;       // also implicit ones

  std::map<std::string, Definition> chaincodes;
  std::map<StateKey, Version> sequences;  // of their rows, which every transaction reads
  Definition lifecycle;
  std::map<std::string, Collection> implicit;
  bool has_expiry = false;
};

// A channel at a peer after one block.
struct ChannelState {
  ViewPtr view;
  ConfigPtr config;
  std::shared_ptr<const Definitions> definitions;  // shared by the states between two changes
};

}  // namespace hanse::fabric
