// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a running node itself finds wrong, asked at its metrics port (access/rpc/monitoring.hpp).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/folder/node_config.hpp"

namespace hanse::cli {

struct NodeProblem {
  std::string group, name;  // "no_quorum"
  std::string severity;     // "warning", "error", "not_ready", "stopped"
  std::string text, fix;
  bool operator==(const NodeProblem&) const = default;
};

// Errors: not_supported (it serves no such port), unreachable, timeout.
Result<std::vector<NodeProblem>> ask_problems(const node::NodeConfig& config);
// Of the page's text. One of another version may have more or less in it.
std::vector<NodeProblem> parse_problems(const std::string& page);

}  // namespace hanse::cli
