// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which transactions a node passes on again while nothing is decided, whoever brought them: perhaps a peer passed one
// on to this node alone and is gone.
#pragma once

#include <algorithm>
#include <vector>

#include "scheduling/ordering/pbft/pbft.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::group {

class IdleGossip {
 public:
  void decided() { pause_ms_ = 0; }

  // What a leader would take and none does: first well before the view timer blames the leader for it, then ever more
  // seldom. An observer hears of no proposals, so it waits longer.
  std::vector<Hash> due(const pbft::Pbft& pbft, const txpool::TxPool& pool, TimeMs now, TimeMs decided_at,
                        TimeMs view_timeout_ms) {
    const auto waits_since = pool.oldest_includable_since();
    if (!waits_since || pbft.undecided_in_flight()) return due_out_of_view(pbft, pool, now, decided_at);
    const TimeMs first = pbft.self() ? view_timeout_ms / 6 : 2 * view_timeout_ms;
    if (now - std::max({*waits_since, decided_at, gossiped_at_}) < std::max(first, pause_ms_)) return {};
    pause_ms_ = std::min(2 * std::max(first, pause_ms_), kPauseMsMax);
    gossiped_at_ = now;
    return pool.seal(pbft.decided().number + 1, kCountMax, pbft.config().block_gas_limit, kBytesMax);
  }

 private:
  // Enough to go on: a leader that failed is no reason to repeat a backlog beside the votes.
  static constexpr std::size_t kCountMax = 100, kBytesMax = 256u << 10;
  static constexpr TimeMs kPauseMsMax = 2'000;

  // A sealer that left its view may be the only one to know a proposal. One of the transactions gives the others work,
  // and they decide that number or leave the view as well.
  std::vector<Hash> due_out_of_view(const pbft::Pbft& pbft, const txpool::TxPool& pool, TimeMs now, TimeMs decided_at) {
    if (pbft.in_view() || pool.size() == 0 || now - std::max(decided_at, gossiped_at_) < kPauseMsMax) return {};
    gossiped_at_ = now;
    const std::vector<Hash> pending = pool.waiting({}).pending;
    if (pending.empty()) return {};
    return {pending[turn_++ % pending.size()]};
  }

  TimeMs gossiped_at_ = 0, pause_ms_ = 0;
  std::size_t turn_ = 0;  // the others may refuse a transaction, so each has its turn
};

}  // namespace hanse::group
