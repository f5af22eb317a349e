// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An executor's cache of one group's rows at one node. It follows one line of states, each the child of the one before,
// and knows the latest of them by name. Any thread.
#pragma once

#include <deque>

#include "node/executors/messages.hpp"
#include "storage/ledger/latest_rows.hpp"

namespace hanse::node::executors {

// The cache as one job sees it.
struct CachedState {
  std::shared_ptr<ledger::LatestRows> rows;  // null: uncached. Shared with the cache, which may begin again meanwhile
  ledger::LatestRows::Version version = 0;
};

class RowCache {
 public:
  using AskDiffs = std::function<Result<std::vector<BlockDiff>>(const Hash& from)>;

  explicit RowCache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // Moves on to an unknown state if that is later than its newest, or if a block runs on it. Errors: those of `ask`.
  Result<CachedState> at(const StateName& state, bool is_for_block, const AskDiffs& ask);

 private:
  const std::size_t bytes_max_;
  std::mutex mutex_;  // held while the node is asked, because the other jobs would ask the same
  std::shared_ptr<ledger::LatestRows> rows_;
  std::deque<Hash> headers_;  // of its latest versions, the newest first
  BlockNumber number_ = 0;    // of the newest
};

}  // namespace hanse::node::executors
