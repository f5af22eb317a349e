// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Those who follow a group: they ask for what comes after the place that they know, and wait when there is nothing yet.
// Few do, one of each kind for a façade that has listeners. While nobody follows the pool, nothing is kept of it.
//
// Any thread. Answers are handed back to be given in jobs: what is done with news must not hold up the strand that has
// them.
#pragma once

#include <atomic>
#include <deque>
#include <mutex>
#include <span>
#include <vector>

#include "access/port/caller.hpp"
#include "node/group/execution.hpp"
#include "protocol/ports/block_requests.hpp"

namespace hanse::node {

class Subscribers {
 public:
  using BlocksReply = port::ReplyTo<port::WaitBlocks>;
  using PoolReply = port::ReplyTo<port::WaitTransactions>;
  using Answers = std::vector<std::move_only_function<void()>>;

  // `above` is the latest block that the caller saw. False: there is a later one, and `reply` was not taken.
  [[nodiscard]] bool wait_for_blocks(BlockNumber above, TimeMs until_ms, BlocksReply& reply);
  void wait_for_transactions(std::optional<std::uint64_t> after, TimeMs now_ms, TimeMs until_ms, PoolReply reply);

  Answers written(std::span<const ExecutedPtr> blocks);
  bool pool_is_followed() const { return pool_is_followed_; }
  Answers took(std::span<const Body> transactions);  // into the pool; called while it is followed
  Answers expire(TimeMs now_ms);                     // nothing came in time
  TimeMs next_expiry_ms() const;                     // of those that wait; the largest number: nobody does

 private:
  struct BlocksWaiter {
    BlockNumber above;
    TimeMs until_ms;
    BlocksReply reply;
  };
  struct PoolWaiter {
    TimeMs until_ms;
    PoolReply reply;
  };

  mutable std::mutex mutex_;
  BlockNumber written_ = 0;  // the latest block that written() was told of
  std::vector<BlocksWaiter> for_blocks_;
  std::vector<PoolWaiter> for_pool_;
  std::deque<Hash> recent_;  // of the pool; the last one stands at place_ - 1
  std::uint64_t place_ = 0;
  TimeMs followed_until_ms_ = 0;
  std::atomic<bool> pool_is_followed_ = false;
};

}  // namespace hanse::node
