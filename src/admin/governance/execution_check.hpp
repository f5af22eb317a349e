// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks of proposals whose effect depends on the group's execution rules (docs/develop/transactions.md).
#pragma once

#include "admin/governance/governance.hpp"

namespace hanse::admin {

// Returns a warning to append to the output if the changes would make governors pay for their votes, or an empty
// string. Fails if they mint coins in a group that cannot.
Result<std::string> check_execution_rules(client::GroupClient& group, std::span<const ProposedChange> changes);

struct FeatureSupport {
  std::vector<NodeId> outdated;  // run a version without the feature
  std::vector<NodeId> unknown;   // not connected to the queried node
};
// Returns the members of a group that are not known to support a feature. `url` is a node's native port.
Result<FeatureSupport> query_feature_support(const net::ServerUrl& url, const std::string& group,
                                             const NamedFeature& feature);

// Fails if the changes enable a feature while a member may not support it. Such a node would halt.
Result<void> check_members_upgraded(const net::ServerUrl& url, const std::string& group,
                                    std::span<const ProposedChange> changes);

}  // namespace hanse::admin
