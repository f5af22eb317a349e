// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state diffs of recently executed blocks, from which executors update their caches. Blocks are keyed by header
// hash, so forks and groups need no special handling. The oldest diffs are evicted when it is full. Thread-safe.
#pragma once

#include <deque>
#include <mutex>

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

class RecentDiffs {
 public:
  void add(const Hash& parent, const Hash& header, std::shared_ptr<const state::StateDiff> diff);
  void clear();
  // Returns the diffs between two states, oldest first, or nothing if they are unknown or refetching is cheaper.
  std::vector<BlockDiff> between(const Hash& from, const Hash& to) const;

 private:
  struct Entry {
    Hash parent, header;
    std::shared_ptr<const state::StateDiff> diff;  // shared with the executed block
  };

  mutable std::mutex mutex_;
  std::deque<Entry> entries_;
  std::size_t bytes_ = 0;
};

}  // namespace hanse::node::executors
