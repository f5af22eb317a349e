// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs all nodes of a development chain in the calling process.
#pragma once

#include <functional>

#include "admin/dev/dev_options.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {

struct DevChain {
  std::vector<KeyPair> accounts;
  std::vector<node::NodeConfig> configs;
  std::string home;  // the chain's directory
  std::uint64_t chain_id = 0;
};

// Returns whether the directory contains a chain whose first group uses the SM suite.
bool contains_sm_chain(const std::string& directory);

// Each hook is optional. An error from one ends the run.
struct DevHooks {
  std::function<Result<void>(const std::string& home)> before_start, after_start;
  std::function<Result<void>(const DevChain&)> on_ready;
  std::function<bool()> should_stop;  // polled while the chain runs
  std::function<void()> before_stop;
  // Reports what a single in-memory node executes. It is called on the node's threads.
  std::function<void(const node::RunReport&)> on_run;
};

// Creates the chain unless its directory has one, serves until `stop` receives a signal, and dumps the state if asked.
Result<void> run_dev_chain(const DevOptions& options, const DevHooks& hooks, const node::StopSignals& stop);

}  // namespace hanse::admin
