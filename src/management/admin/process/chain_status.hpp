// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state of the nodes and services in a directory.
#pragma once

#include "management/admin/client/node_client.hpp"
#include "management/admin/site/site_health.hpp"

namespace hanse::admin {

struct NodeReport {
  std::string folder;
  std::optional<node::NodeConfig> config;  // none: it cannot be read
  std::optional<pid_t> pid;
  std::optional<NodeStatus> status;  // none: does not run, or does not answer
  std::string problem;
  std::vector<NodeProblem> problems;  // that the node itself finds
};

struct ChainStatus {
  std::vector<NodeReport> nodes;
  std::vector<ProcessHealth> services;
  // Set if readiness was checked and no node could commit a transaction. It has one cause for each node.
  std::optional<std::vector<std::string>> not_ready;
};

// Queries all processes in parallel. An empty `group_id` means each node's first running group.
Result<ChainStatus> query_chain_status(const std::string& folder, const std::string& group_id, bool checks_readiness);

}  // namespace hanse::admin
