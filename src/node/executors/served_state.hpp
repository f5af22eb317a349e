// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves one state to executors, on the threads of their links. The state is borrowed, so its owner must call end()
// before destroying it. Later requests are rejected.
#pragma once

#include <deque>
#include <mutex>
#include <shared_mutex>

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

class ServedState {
 public:
  ServedState(const StateName& name, const state::StateReader& state, std::function<Hash(BlockNumber)> block_hash)
      : name_(name), state_(state), block_hash_(std::move(block_hash)) {}

  const StateName& name() const { return name_; }
  // Errors: not_found after end(), bad_request for a key that is not a state key, too_large, and read errors.
  Result<trace_process::Rows> rows(std::span<const Bytes> keys) const;
  Result<Hash> block_hash(BlockNumber number) const;  // Serialised, because a StatePoint records its errors.
  void end();                                         // Waits for reads in progress.

 private:
  const StateName name_;
  const state::StateReader& state_;
  const std::function<Hash(BlockNumber)> block_hash_;
  std::atomic<bool> has_ended_ = false;
  mutable std::shared_mutex mutex_;  // held while the state is read
};

// The state diffs of recently executed blocks, from which executors update their caches. Blocks are keyed by header
// hash, so forks and groups need no special handling. The oldest diffs are evicted when it is full. Thread-safe.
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
