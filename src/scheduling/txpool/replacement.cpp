// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/replacement.hpp"

#include <utility>

#include "scheduling/txpool/parts.hpp"

namespace hanse::txpool {

void TxPool::Parts::note_outdated_gossip(const TxSummary& tx, Entry& rival) {
  constexpr TimeMs kRepeatPauseMs = 1'000;
  if (rival.listed) return;
  if (outbids(tx, rival.tx, true)) add_replaced(rival, {&tx.hash, 1});  // it lost only because it is the earlier one
  if (!has_replaced(rival, tx.hash) || now < rival.repeat_after_ms) return;
  rival.repeat_after_ms = now + kRepeatPauseMs;
  missed_replacements.push_back(rival.tx.hash);
}

std::vector<TxHistory> TxPool::histories(std::span<const Hash> hashes, TimeMs submitted_ms) const {
  std::vector<TxHistory> out;
  for (const Hash& hash : hashes) {
    const Entry* entry = parts_->held(hash);
    if (entry == nullptr || entry->tx.kind != TransactionKind::web3) continue;
    if (entry->submitted_ms != submitted_ms || !entry->replaced.empty())
      out.push_back({hash, entry->submitted_ms, entry->replaced});
  }
  return out;
}

std::vector<Hash> TxPool::replacements(std::size_t count_max) const {
  std::vector<Hash> out;
  for (const Entry& entry : parts_->by_age)
    if (!entry.replaced.empty() && out.size() < count_max) out.push_back(entry.tx.hash);
  return out;
}

std::vector<Hash> TxPool::take_missed_replacements() { return std::exchange(parts_->missed_replacements, {}); }

}  // namespace hanse::txpool
