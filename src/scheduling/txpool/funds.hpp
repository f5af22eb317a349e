// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks how much of each sender's balance its waiting transactions can spend. A transaction that neither transfers nor
// offers anything is not tracked, so it costs no look-up.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "scheduling/txpool/entry.hpp"

namespace hanse::txpool {

class Funds {
 public:
  // Sets the group's gas price. Call reserve() again for all waiting entries afterwards.
  void set_price(const U256& price) { price_ = price; }
  const U256& price() const { return price_; }

  bool is_underpriced(const TxSummary& tx) const;
  // Returns whether the sender can pay for `tx` after the waiting transactions that run before it. `sender` holds its
  // web3 transactions, and may be null.
  bool can_afford(const TxSummary& tx, const Sender* sender) const;

  // Reserves the entry's cost, or updates its reservation. Returns false if the sender is overdrawn.
  bool reserve(Entry& entry);
  void release(Entry& entry);
  // Records a balance after block `number`. Returns false if the sender is overdrawn.
  bool update_balance(const Address& sender, const U256& balance, BlockNumber number);

  // Returns those of one sender's entries that its balance does not cover when they run in the given order. Entries in
  // a live proposal may run at any moment, and are never returned.
  std::vector<Entry*> unaffordable(std::span<Entry* const> entries) const;

 private:
  struct Payer {
    U256 balance, reserved;
    BlockNumber read_at = 0;  // the block that `balance` is of
    std::size_t count = 0;    // of reservations
  };
  U256 cost_of(const TxSummary& tx) const;

  U256 price_;
  boost::unordered_flat_map<Address, Payer, std::hash<Address>> payers_;
};

}  // namespace hanse::txpool
