// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts, stops and queries all processes in the directory of a chain, a node or a service.
#pragma once

#include "admin/process/node_client.hpp"
#include "admin/process/process_control.hpp"
#include "admin/process/site_health.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

struct StartedChain {
  Processes processes;
  std::vector<std::string> errors;  // one for each process; empty if the process serves
};
// Finishes interrupted site commands, then starts what is not running. One process that fails does not fail the call.
Result<StartedChain> start_chain(const std::string& folder, unsigned wait_s, const Notify& notify);

struct StoppedChain {
  Processes processes;
  std::vector<std::string_view> outcomes;  // one for each process, as stop_all() returns them
  std::vector<std::string> notes;          // on related processes that keep running
};
// Warns of each quorum that will be lost, then stops the processes regardless.
Result<StoppedChain> stop_chain(const std::string& folder, const Notify& notify);

struct NodeReport {
  std::string folder;
  std::optional<node::NodeConfig> config;  // none: it cannot be read
  std::optional<pid_t> pid;
  std::optional<NodeStatus> status;  // none: does not run, or does not answer
  std::string problem;
  std::vector<NodeProblem> problems;    // that the node itself finds
  std::optional<std::string> obstacle;  // why a node that has a `status` could not commit a transaction
  bool is_stale = false;                // The group may have blocks after the one in `status`.
  std::optional<Verdict> verdict;       // none: the node does not have the group
};

// The state of the nodes and services in a directory.
struct ChainStatus {
  std::vector<NodeReport> nodes;
  std::vector<ProcessHealth> services;
  Verdict verdict;  // Warnings, and the problems of groups that were not asked about, do not fail it.
};

// Queries all processes in parallel. An empty `group_id` means each node's first running group.
Result<ChainStatus> query_chain_status(const std::string& folder, const std::string& group_id);

}  // namespace hanse::admin
