// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Determines the health of a site's processes from their files and metrics ports, for `site status`, `chain status` and
// `doctor`.
#pragma once

#include <map>

#include "admin/layout/site_addresses.hpp"
#include "admin/process/node_problems.hpp"
#include "base/verdict.hpp"

namespace hanse::admin {

struct ProcessHealth {
  LocalProcess process;
  ProcessConfig config;  // empty where it cannot be read
  std::string build;     // empty: it does not answer
  bool is_ready = false;
  std::optional<bool> leads;                // of the two processes of a pair
  bool is_in_sync = false;                  // their standby
  std::optional<BlockNumber> block_number;  // of a node, in the group whose id sorts first
  std::uint64_t peer_count = 0;             // of a node in that group; a gateway's sessions
  std::map<std::string, bool> links;        // whether each is up
  // Those that the process reports have a group. Those found from outside have none: not_running, config, health,
  // port, certificate, site_link, failover, interrupted.
  std::vector<NodeProblem> problems;
};

constexpr auto kStartUpTime = std::chrono::seconds(6);  // How long a new process may take to connect and vote.

// Queries the processes in parallel, so an unresponsive process does not delay the other queries.
std::vector<ProcessHealth> health_of(const Processes& processes);
Result<void> check_ready(const LocalProcess& process);   // as /readyz; the error says why not
Result<void> check_linked(const LocalProcess& service);  // to each of its nodes that serves on this machine
Result<void> wait_until_ready(const Processes& processes, unsigned within_s);  // Errors: timeout

// A process that has just started lacks peers, links and votes. This waits until it has them, or has had time enough.
void wait_for_start_up(const LocalProcess& process);

// Omits a process that does not run or cannot be queried, and fails on any other problem.
Verdict verdict_of(const std::string& process, const std::vector<NodeProblem>& problems);
Verdict verdict_of(const std::vector<ProcessHealth>& processes);

// Returns the health of each process of the sites in `folder`, the worst first.
Result<std::vector<ProcessHealth>> site_status(const std::string& folder);

}  // namespace hanse::admin
