// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes of a chain's folder as processes: started in process groups of their own, waited for until they answer, stopped.
#pragma once

#include <sys/types.h>

#include <span>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::cli {

struct LocalNode {
  std::string name;  // of its folder: node0
  std::string folder;
  node::NodeConfig config;
  pid_t pid = 0;              // 0: does not run
  bool was_running = false;   // when it was loaded
};

// Those of a folder, which is a chain's or one node's, whose configuration can be read, and why not for the others.
struct LoadedNodes {
  std::vector<LocalNode> nodes;
  std::vector<std::pair<std::string, std::string>> problems;  // by folder
};
Result<LoadedNodes> load_each(const std::string& folder);
Result<LocalNode> load_node(const std::string& folder);
Result<std::vector<LocalNode>> load_nodes(const std::string& folder);

constexpr unsigned kStartWithinS = 30;
// Starts those that do not run, and waits for all. Of each why it does not serve; empty: it does. One that fails holds
// up no other, and what serves goes on.
std::vector<std::string> start_each(std::span<LocalNode> nodes, unsigned within_s);
// The same, for who needs all of them. Half of them is none: on an error what was started is stopped again.
Result<void> start_nodes(std::span<LocalNode> nodes, unsigned within_s);
// For each "not running", "stopped", or "killed" where it did not obey within 15 s. Errors: timeout.
Result<std::vector<std::string_view>> stop_nodes(std::span<const LocalNode> nodes);

}  // namespace hanse::cli
