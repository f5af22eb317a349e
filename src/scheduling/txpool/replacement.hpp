// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which of two web3 transactions with the same sender and nonce came later. That matters where their offers are
// equal, as they usually are when gas is free. The order of arrival cannot tell: clients retry and peers gossip again.
// So each transaction carries the hashes of those that it replaced, and the time when a client submitted it.
#pragma once

#include <algorithm>

#include "scheduling/txpool/entry.hpp"

namespace hanse::txpool {

// After this many replacements at one price, the next must offer more: forgetting a hash would let it come back.
inline constexpr std::size_t kReplacedMax = 32;

inline bool has_replaced(const Entry& entry, const Hash& hash) { return std::ranges::count(entry.replaced, hash) > 0; }

inline void add_replaced(Entry& entry, std::span<const Hash> hashes) {
  for (const Hash& hash : hashes)
    if (entry.replaced.size() < kReplacedMax && !has_replaced(entry, hash)) entry.replaced.push_back(hash);
}

// Clients send no history, so their transactions count as new. Clocks are compared only if
// neither transaction is known to have replaced the other.
inline bool is_later_than(const Entry& rival, const Hash& hash, const TxHistory& history) {
  if (has_replaced(rival, hash)) return false;
  if (std::ranges::count(history.replaced, rival.tx.hash) > 0) return true;
  return rival.replaced.size() < kReplacedMax &&
         (history.submitted_ms == 0 || history.submitted_ms >= rival.submitted_ms);
}

// Two different payments that collide on a nonce must not displace each other by accident.
inline bool may_replace(const TxSummary& tx, const TxSummary& rival) {
  if (outbids(tx, rival, false)) return true;
  return tx.payment_key == rival.payment_key && (tx.is_cancellation || tx.call_key == rival.call_key);
}

// Adds what a peer knows about the same transaction.
inline void merge_history(Entry& entry, const TxHistory& history) {
  if (history.submitted_ms != 0) entry.submitted_ms = std::min(entry.submitted_ms, history.submitted_ms);
  add_replaced(entry, history.replaced);
}

// Sets the history of an entry that starts to wait. `rival` is the entry that it replaces, or null.
inline void start_history(Entry& entry, const TxHistory& history, const Entry* rival, TimeMs now) {
  entry.submitted_ms = history.submitted_ms != 0 ? history.submitted_ms : now;
  add_replaced(entry, history.replaced);
  if (rival == nullptr) return;
  entry.submitted_ms = std::max(entry.submitted_ms, rival->submitted_ms);
  add_replaced(entry, {&rival->tx.hash, 1});
  if (!outbids(entry.tx, rival->tx, false)) add_replaced(entry, rival->replaced);
}

}  // namespace hanse::txpool
