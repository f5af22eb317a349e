// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts, stops, leaves, removes and recovers a group on local nodes without costing the group its quorum.
#pragma once

#include "admin/governance/group_target.hpp"
#include "admin/governance/member_order.hpp"
#include "admin/process/node_client.hpp"

namespace hanse::admin {

enum class GroupVerb : std::uint8_t { start, stop, leave, remove, recover };

struct GroupChange {
  std::vector<ListedNode> nodes;
  std::string next_steps;
  std::vector<OpenProposal> undecided;  // if not empty, the departure needs more votes and no node was changed
};

// Checks the change for all of the target's nodes, then applies it.
Result<GroupChange> change_group_status(const GroupTarget& target, GroupVerb verb, const Notify& notify);
// Returns the status that `verb` gives the group. Errors: refused, if the node would lose blocks or its last group.
Result<node::GroupStatus> next_group_status(GroupVerb verb, const LocalNode& node, const node::GroupFolder& group);
// Returns the members among `leaving`. Errors: refused, if no sealer or, unless an outage is accepted, no quorum would
// remain.
Result<std::vector<NodeId>> plan_departures(const GroupTarget& target, GroupMembers members,
                                            const std::set<NodeId>& leaving);

}  // namespace hanse::admin
