// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the latest executed blocks changed, for executors that bring their caches up to date. Blocks are known by their
// header hashes, so forks and groups need no distinction. Bounded: the oldest go. Any thread.
#pragma once

#include <deque>
#include <mutex>

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

class RecentDiffs {
 public:
  void add(const Hash& parent, const Hash& header, std::shared_ptr<const state::StateDiff> diff);
  void clear();
  // Oldest first. Empty where no way is known, or where it is so long that reading rows anew is cheaper.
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
