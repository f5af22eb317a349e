// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Delays a partial block as Fabric's orderers do: it is due once its oldest transaction has waited for the timeout, or
// once it is full. Every sealer must apply the same rule, because followers would otherwise replace a leader that
// waits.
#pragma once

#include "scheduling/txpool/txpool.hpp"

namespace hanse::group {

class BatchTimer {
 public:
  void set_timeout(TimeMs timeout_ms) { timeout_ms_ = timeout_ms; }  // With 0, a block is due immediately.
  void restart() { full_since_.reset(); }                            // Call it for each proposal and decision.

  void on_tick(const txpool::TxPool& pool, const GroupConfig& config, BlockNumber number, TimeMs now) {
    if (timeout_ms_ == 0 || !pool.oldest_includable_since() || !is_full(pool, config, number)) full_since_.reset();
    else full_since_ = full_since_.value_or(now);
  }

  // Returns the time at which the next block became due, or nothing if none is due.
  std::optional<TimeMs> due_since(const txpool::TxPool& pool, TimeMs now) const {
    const auto oldest = pool.oldest_includable_since();
    if (!oldest || timeout_ms_ == 0) return oldest;
    return now - *oldest >= timeout_ms_ ? *oldest + timeout_ms_ : full_since_;
  }
  bool is_waiting(const txpool::TxPool& pool, TimeMs now) const { return timeout_ms_ > 0 && !due_since(pool, now); }

 private:
  static bool is_full(const txpool::TxPool& pool, const GroupConfig& config, BlockNumber number) {
    const std::vector<Hash> hashes = pool.seal(number, config.tx_count_limit, config.block_gas_limit);
    std::uint64_t gas = 0;
    for (const Hash& hash : hashes) gas += pool.find(hash)->gas_limit;
    return hashes.size() == config.tx_count_limit || gas >= config.block_gas_limit ||
           pool.can_seal(number, hashes.size() + 1);
  }

  TimeMs timeout_ms_ = 0;
  std::optional<TimeMs> full_since_;
};

}  // namespace hanse::group
