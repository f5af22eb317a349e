// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that a command runs before it takes votes away from a group or a channel. They query the nodes that run on
// this machine and change nothing. Each fails with Code::refused and a message that names the groups and channels at
// risk and --accept outage, under which the caller skips the check.
#pragma once

#include <set>
#include <span>

#include "access/rpc/process_status.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/process/node_client.hpp"

namespace hanse::admin {

// Fails as the checks do, unless `risks` is empty. Each risk is a sentence without its full stop.
Result<void> reject_risks(const std::vector<std::string>& risks);

// Returns the ids of all sealers and observers.
std::set<NodeId> member_ids(const GroupMembers& members);

// A group as the first running node that serves it reports it.
struct RunningGroup {
  std::string id;
  net::ServerUrl url;
  GroupMembers members;
};
// Returns each group that at least one of `nodes` serves. Fails if none of a group's running nodes responds.
Result<std::vector<RunningGroup>> query_running_groups(std::span<const LocalNode> nodes);

// Fails unless the members that vote at the moment are a quorum of `sealers`.
Result<void> check_quorum(const std::string& group, const Sealers& sealers, const GroupMembers& members);

// The members that a change of trust would disconnect.
struct LostMembers {
  std::set<NodeId> lost;
  // Set if some connections are unknown. A member that is not listed may then be lost too.
  std::optional<std::set<NodeId>> identified = {};
};

// Returns a risk for reject_risks() if the group has a quorum, and might have none after the change.
std::optional<std::string> risk_to_quorum(RunningGroup group, const LostMembers& change);

// Fails if the change is a risk to a group that one of `nodes` serves, or if a running node cannot be queried. Groups
// that no running node serves are not checked.
Result<void> check_quorums_without(std::span<const LocalNode> nodes, const LostMembers& change);

// Fails if stopping the node would cost one of the channels that it orders its quorum. Also fails if the node
// cannot be queried, or does not report on a channel for which it has an orderer's database.
Result<void> check_channel_quorums_after_stop(const LocalNode& stopping);

struct SessionCertificates {
  std::vector<rpc::ProcessStatus::Certificate> certificates;
  std::vector<std::string> errors;  // One risk for each running process that could not be queried.
  bool is_complete = false;         // False if the node has no console port, or may have gateways on other machines.
};
// Returns the certificates of the members that are connected to the node or to its gateways. Gateways on other
// machines or without a console port contribute nothing.
SessionCertificates query_session_certificates(const LocalNode& node);

}  // namespace hanse::admin
