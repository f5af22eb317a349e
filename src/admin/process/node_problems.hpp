// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries the problems that a running process reports on its metrics port (access/rpc/monitoring.hpp).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/folder/node_config.hpp"

namespace hanse::admin {

struct NodeProblem {
  std::string group, name;  // "no_quorum"
  std::string severity;     // "warning", "error", "not_ready", "stopped"
  std::string text, fix;
  bool operator==(const NodeProblem&) const = default;
};

bool has_console(const rpc::RpcConfig& config);
// Errors: not_supported (it serves no such port), unreachable, timeout.
Result<std::vector<NodeProblem>> ask_problems(const rpc::RpcConfig& config);

Result<std::string> ask_metrics(const rpc::RpcConfig& config);  // the page; errors as for ask_problems
// Returns a metric's integer samples, keyed by the value of the first label.
std::map<std::string, std::int64_t> samples_in(std::string_view page, std::string_view metric);

// Returns auth::fingerprint() of the policy that a running process enforces, or 0 if it has none.
// Errors: those of ask_metrics().
Result<std::uint64_t> query_policy_fingerprint(const rpc::RpcConfig& config);

}  // namespace hanse::admin
