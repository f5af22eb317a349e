// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries the problems that a running process reports on its metrics port (access/rpc/monitoring.hpp).
#pragma once

#include <string>
#include <vector>

#include "admin/process/monitoring_client.hpp"

namespace hanse::admin {

struct NodeProblem {
  std::string group, name;  // "no_quorum"
  std::string severity;     // "warning", "error", "not_ready", "stopped"
  std::string text, fix;
  std::string subject = {};  // As in port::Problem.
  bool operator==(const NodeProblem&) const = default;
};

inline bool prevents_readiness(const NodeProblem& problem) {
  return problem.severity == "not_ready" || problem.severity == "stopped";
}

// Errors: not_supported (it serves no such port), unreachable, timeout.
Result<std::vector<NodeProblem>> ask_problems(const rpc::RpcConfig& config);

}  // namespace hanse::admin
