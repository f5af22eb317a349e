// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An executor's state cache for one group of one node. It follows a single chain of states, and finds the most recent
// ones by header hash. Thread-safe.
#pragma once

#include <deque>

#include "node/executors/messages.hpp"
#include "storage/ledger/latest_rows.hpp"

namespace hanse::node::executors {

// The cache as one job sees it.
struct CachedState {
  std::shared_ptr<ledger::LatestRows> rows;  // Null if uncached. Shared with the cache, which may be reset.
  ledger::LatestRows::Version version = 0;
};

class RowCache {
 public:
  using AskDiffs = std::function<Result<std::vector<BlockDiff>>(const Hash& from)>;

  explicit RowCache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // Returns the view of `state`. The cache advances to an unknown state if that state is newer than its own, or if a
  // block runs on it. Forwards the errors of `ask`.
  Result<CachedState> at(const StateName& state, bool is_for_block, const AskDiffs& ask);

 private:
  const std::size_t bytes_max_;
  std::mutex mutex_;  // Held during requests to the node, because other jobs would send the same request.
  std::shared_ptr<ledger::LatestRows> rows_;
  std::deque<Hash> headers_;  // The header hashes of the latest versions, newest first.
  BlockNumber number_ = 0;    // The block number of the newest version.
};

}  // namespace hanse::node::executors
