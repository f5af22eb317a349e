// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The initial settings of a development chain.
#pragma once

#include <optional>
#include <vector>

#include "crypto/suite.hpp"
#include "node/development/state_file.hpp"
#include "node/queries/run_report.hpp"

namespace hanse::node {

struct DevelopmentPlan {
  std::vector<KeyPair> accounts;   // The accounts for which the node signs.
  RunWatcher watcher;              // May be empty.
  TimeMs block_interval_ms = 0;    // The mining interval. 0 mines each transaction immediately.
  std::optional<TimeMs> clock_ms;  // The chain's initial time; by default the real time.
  SavedState state;                // The initial state, in addition to the genesis.
};

}  // namespace hanse::node
