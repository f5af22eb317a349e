// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/funds.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

namespace hanse::txpool {

// An offer that does not fit 64 bits is compared by the host.
bool Funds::is_underpriced(const TxSummary& tx) const {
  if (price_.is_zero() || tx.is_fee_exempt) return false;
  if (tx.kind == TransactionKind::native && tx.tip == 0) return false;  // pays the group's price
  return tx.tip != std::numeric_limits<std::uint64_t>::max() && U256(tx.tip) < price_;
}

// Native clients set no gas limit, or one far above what they use, so only the minimum is reserved for them.
U256 Funds::cost_of(const TxSummary& tx) const {
  if (price_.is_zero() || tx.is_fee_exempt) return tx.value;
  U256 cost = std::max(U256(tx.fee_cap), price_);
  const std::uint64_t gas = tx.kind == TransactionKind::native ? kTxGasLimitMin : tx.gas_limit;
  return multiply_by(cost, gas) && add_to(cost, tx.value) ? cost : tx.value;
}

bool Funds::can_afford(const TxSummary& tx, const Sender* sender) const {
  const U256 cost = cost_of(tx);
  if (cost.is_zero()) return true;
  const auto found = payers_.find(tx.sender);
  if (found == payers_.end()) return cost <= tx.balance;
  const Payer& payer = found->second;
  U256 left = payer.read_at > tx.read_at ? payer.balance : tx.balance;
  if (!subtract_from(left, cost)) return false;
  if (payer.reserved <= left) return true;
  if (sender == nullptr) return false;
  U256 earlier = payer.reserved;
  for (auto slot = sender->slots.lower_bound(tx.nonce); slot != sender->slots.end(); ++slot)
    if (const Entry* later = slot->second.waiting)
      std::ignore = subtract_from(earlier, later->reserved.value_or(U256()));
  return earlier <= left;
}

// A sender that offers a price is tracked while gas is free, so that its balance is known when a price is set.
bool Funds::reserve(Entry& entry) {
  const TxSummary& tx = entry.tx;
  const U256 cost = cost_of(tx);
  if (cost.is_zero() && tx.fee_cap == 0 && !entry.reserved) return true;
  Payer& payer = payers_[tx.sender];
  if (tx.read_at >= payer.read_at) {
    payer.balance = tx.balance;
    payer.read_at = tx.read_at;
  }
  if (entry.reserved) std::ignore = subtract_from(payer.reserved, *entry.reserved);
  else ++payer.count;
  entry.reserved = cost;
  return add_to(payer.reserved, cost) && payer.reserved <= payer.balance;
}

void Funds::release(Entry& entry) {
  if (!entry.reserved) return;
  const auto payer = payers_.find(entry.tx.sender);
  std::ignore = subtract_from(payer->second.reserved, *entry.reserved);
  entry.reserved.reset();
  if (--payer->second.count == 0) payers_.erase(payer);
}

bool Funds::update_balance(const Address& sender, const U256& balance, BlockNumber number) {
  const auto payer = payers_.find(sender);
  if (payer == payers_.end()) return true;
  payer->second.balance = balance;
  payer->second.read_at = number;
  return payer->second.reserved <= balance;
}

std::vector<Entry*> Funds::unaffordable(std::span<Entry* const> entries) const {
  std::vector<Entry*> out;
  const auto payer = entries.empty() ? payers_.end() : payers_.find(entries.front()->tx.sender);
  if (payer == payers_.end()) return out;
  U256 left = payer->second.balance;
  for (Entry* entry : entries) {
    U256 after = left;
    if (subtract_from(after, entry->reserved.value_or(U256()))) left = after;
    else if (!entry->listed) out.push_back(entry);
  }
  return out;
}

}  // namespace hanse::txpool
