// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node with a standby is a pair: two processes, its members, that share the node's keys
// (docs/operate/high-availability.md). Either member may lead, and either may be on another machine. Commands use these
// functions instead of a node's own pid, ports or databases. Each function takes either member, and treats a node
// without a standby as a pair with one member.
#pragma once

#include "admin/layout/local_node.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {

// Returns the members whose directories are on this machine, the node's own process first.
Processes pair_members(const std::string& folder);
// Returns the member that is not in `folder`, if it is on this machine and its config.ini can be read.
std::optional<LocalNode> other_member(const std::string& folder);
// Returns true if the node has a standby and only one of the two directories is on this machine.
bool has_remote_member(const node::NodeConfig& config);

// These return true if the process runs and reports that it is, or is not, the primary of a pair. Both
// return false for a process that does not respond, so a guard must not rely on that value.
bool leads(const LocalProcess& process);
bool stands_by(const LocalProcess& process);
// For guards. Returns true if the process runs as a standby, whatever its config.ini now says. Fails with refused if it
// runs and does not report its role.
Result<bool> query_is_standby(const LocalProcess& process);

// Returns true if the node has taken over from this local standby without its latest access files.
bool has_newer_files(const LocalProcess& standby);

// Returns true if a member runs here, or if a local RPC service is served by a member on another machine. Use it in
// place of `node.pid != 0` before native_url(node.config).
bool is_node_running(const LocalNode& node);
// Returns the member to query for metrics and problems: the primary if it runs here, else any running member, else
// `node`.
LocalNode active_member(const LocalNode& node);

struct CurrentMember {
  LocalNode node;         // the local member that leads, or that led last
  bool is_stale = false;  // the other member has led since, and is on another machine or has lost its databases
  std::string warning;    // for the operator; set if `is_stale`, or if that cannot be ruled out
};
// Finds the member whose databases have the node's newest blocks and votes. It opens the databases of stopped members
// and may query etcd, so call it before lock_pair(). Errors: those of load_node() and query_is_standby().
Result<CurrentMember> current_member(const std::string& folder);
// Returns the other member if it is on this machine and leads, or has led later than the member in `folder`.
std::optional<LocalProcess> later_leader(const std::string& folder);

// Keeps all local members from starting while the result lives. Errors: in_use (a member runs), io.
Result<std::vector<node::NodeLock>> lock_pair(const std::string& folder);

}  // namespace hanse::admin
