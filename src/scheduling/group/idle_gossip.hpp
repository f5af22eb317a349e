// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses transactions to gossip again while nothing is decided. Their origin does not matter: a peer may have sent one
// to this node alone and then failed.
#pragma once

#include <algorithm>
#include <vector>

#include "scheduling/ordering/replica.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::group {

class IdleGossip {
 public:
  void decided() { pause_ms_ = 0; }

  // Returns includable transactions that no leader has proposed: first well before the view times out, then with
  // exponential back-off. An observer sees no proposals, so it waits longer.
  std::vector<Hash> due(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs now, TimeMs decided_at,
                        TimeMs view_timeout_ms) {
    const auto waits_since = pool.oldest_includable_since();
    if (waits_since && is_unknown_to_leader(replica, pool, now - std::max(*waits_since, gossiped_at_), view_timeout_ms))
      return oldest(replica, pool, now);
    if (!waits_since || replica.undecided_in_flight()) return due_out_of_view(replica, pool, now, decided_at);
    const TimeMs first = replica.self() ? view_timeout_ms / 6 : 2 * view_timeout_ms;
    if (now - std::max({*waits_since, decided_at, gossiped_at_}) < std::max(first, pause_ms_)) return {};
    pause_ms_ = std::min(2 * std::max(first, pause_ms_), kPauseMsMax);
    return oldest(replica, pool, now);
  }

 private:
  // These limits suffice for progress. Resending a whole backlog after a leader failure would delay the votes.
  static constexpr std::size_t kCountMax = 100, kBytesMax = 256u << 10;
  static constexpr std::uint64_t kAnyGas = ~std::uint64_t{0};  // passing a transaction on costs its bytes, not its gas
  static constexpr TimeMs kPauseMsMax = 2'000;

  std::vector<Hash> oldest(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs now) {
    gossiped_at_ = now;
    return pool.seal(replica.decided().number + 1, kCountMax, kAnyGas, kBytesMax);
  }

  // A fixed leader that missed these transactions may stay busy with others indefinitely.
  static bool is_unknown_to_leader(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs waited_ms,
                                   TimeMs view_timeout_ms) {
    const auto backlog = static_cast<TimeMs>(pool.size() / replica.config().tx_count_limit);
    return replica.has_fixed_leader() && replica.self() != replica.leader(replica.decided().number + 1) &&
           waited_ms >= (1 + backlog) * view_timeout_ms / 2;
  }

  // A sealer that left its view may be the only one to know a proposal. One of the transactions gives the others work,
  // and they decide that number or leave the view as well.
  std::vector<Hash> due_out_of_view(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs now,
                                    TimeMs decided_at) {
    if (replica.in_view() || pool.size() == 0 || now - std::max(decided_at, gossiped_at_) < kPauseMsMax) return {};
    gossiped_at_ = now;
    const std::vector<Hash> pending = pool.waiting({}).pending;
    if (pending.empty()) return {};
    return {pending[turn_++ % pending.size()]};
  }

  TimeMs gossiped_at_ = 0, pause_ms_ = 0;
  std::size_t turn_ = 0;  // the others may refuse a transaction, so each has its turn
};

}  // namespace hanse::group
