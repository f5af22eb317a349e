// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Removes waiting transactions that became invalid: their sender was frozen, or can no longer pay for them.
#include <algorithm>

#include "scheduling/txpool/parts.hpp"

namespace hanse::txpool {

Refusals TxPool::invalidate(const Invalidations& changes) {
  Parts& parts = *parts_;
  Refusals refusals;
  for (const auto& [hash, code] : changes.invalid)
    if (Entry* entry = parts.held(hash); entry != nullptr && entry->waiting) parts.refuse(*entry, code, refusals);
  if (!changes.blocked.empty()) parts.evict_blocked({changes.blocked.begin(), changes.blocked.end()}, refusals);
  std::set<Address> overdrawn;
  for (const auto& [sender, balance] : changes.balances)
    if (!parts.funds.update_balance(sender, balance, parts.head)) overdrawn.insert(sender);
  parts.evict_overdrafts(overdrawn, refusals);
  return refusals;
}

// A frozen candidate may still claim its seat.
void TxPool::Parts::evict_blocked(const std::map<Address, Code>& blocked, Refusals& refusals) {
  std::vector<Entry*> evicted;
  for (Entry& entry : by_age)
    if (blocked.contains(entry.tx.sender) && !entry.listed && entry.tx.hash != seat_claim) evicted.push_back(&entry);
  for (Entry* entry : evicted) refuse(*entry, blocked.at(entry->tx.sender), refusals);
}

void TxPool::Parts::evict_overdrafts(const std::set<Address>& overdrawn, Refusals& refusals) {
  if (overdrawn.empty()) return;
  std::map<Address, std::vector<Entry*>> by_sender;
  for (Entry& entry : by_age)
    if (overdrawn.contains(entry.tx.sender)) by_sender[entry.tx.sender].push_back(&entry);
  for (auto& [sender, own] : by_sender) {
    std::ranges::stable_sort(own, {}, [](const Entry* entry) { return entry->tx.nonce; });
    for (Entry* entry : funds.unaffordable(own)) refuse(*entry, Code::insufficient_funds, refusals);
  }
}

void TxPool::Parts::evict_overdrafts_after(const Entry& added) {
  if (added.sender == nullptr) return;
  std::vector<Entry*> own;
  for (const auto& [nonce, slot] : added.sender->slots)
    if (slot.waiting != nullptr) own.push_back(slot.waiting);
  for (Entry* entry : funds.unaffordable(own))
    if (entry != &added) refuse(*entry, Code::insufficient_funds, outbid);
}

void TxPool::Parts::reprice(Refusals& refusals) {
  std::set<Address> overdrawn;
  for (Entry& entry : by_age)
    if (!funds.reserve(entry)) overdrawn.insert(entry.tx.sender);
  evict_overdrafts(overdrawn, refusals);
}

}  // namespace hanse::txpool
