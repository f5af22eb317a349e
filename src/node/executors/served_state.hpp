// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A state of the node as executors may read it, on the threads of their links. It borrows the state, so its owner ends
// it before the state goes; later questions are refused.
#pragma once

#include <shared_mutex>

#include "node/executors/messages.hpp"

namespace hanse::node::executors {

class ServedState {
 public:
  ServedState(const StateName& name, const state::StateReader& state, std::function<Hash(BlockNumber)> block_hash)
      : name_(name), state_(state), block_hash_(std::move(block_hash)) {}

  const StateName& name() const { return name_; }
  // Errors: not_found after the end, bad_request for keys that the state cannot have, too_large, those of reading.
  Result<trace_process::Rows> rows(std::span<const Bytes> keys) const;
  Result<Hash> block_hash(BlockNumber number) const;  // one at a time, because a client's point notes its errors
  void end();                                         // waits for those who read

 private:
  const StateName name_;
  const state::StateReader& state_;
  const std::function<Hash(BlockNumber)> block_hash_;
  std::atomic<bool> has_ended_ = false;
  mutable std::shared_mutex mutex_;  // held while the state is read
};

}  // namespace hanse::node::executors
