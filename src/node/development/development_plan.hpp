// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a developer wants of his own chain from its beginning.
#pragma once

#include <optional>
#include <vector>

#include "crypto/suite.hpp"
#include "node/development/state_file.hpp"
#include "node/queries/run_report.hpp"

namespace hanse::node {

struct DevelopmentPlan {
  std::vector<KeyPair> accounts;   // whose keys the node has
  RunWatcher watcher;              // none: nobody is told
  TimeMs block_interval_ms = 0;    // between blocks by the clock; 0: each transaction gets one at once
  std::optional<TimeMs> clock_ms;  // what the clock says when the chain begins; none: the true time
  SavedState state;                // that the first block has beside its genesis
};

}  // namespace hanse::node
