// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves one state to executors, on the threads of their links. The state is borrowed, so its owner must call end()
// before destroying it. Later requests are rejected.
#pragma once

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

}  // namespace hanse::node::executors
