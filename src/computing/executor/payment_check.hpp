// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies a transaction's payment ID. The record is a row of the journal, so parallel execution sees two transactions
// with one ID as a conflict.
#pragma once

#include "computing/vm/evm.hpp"
#include "protocol/payment_id.hpp"

namespace hanse::executor {

// Its arguments must outlive it.
class PaymentCheck {
 public:
  // Reads the record of the transaction's ID, if it has one.
  static Result<PaymentCheck> begin(const GroupConfig& config, const Transaction& tx, const vm::BlockInfo& block,
                                    state::Journal& journal);

  // Returns true if the transaction is a duplicate or has expired.
  bool runs_nothing() const { return first_ || is_expired_; }
  // Turns the message into one that only uses the nonce and pays for its size.
  void disarm(vm::Message& message) const;
  // For a transaction that has started: records its outcome, and says in the receipt why it ran nothing.
  Result<void> finish(Receipt& receipt) const;

 private:
  PaymentCheck(const Transaction& tx, const vm::BlockInfo& block, state::Journal& journal)
      : tx_(tx), block_(block), journal_(journal) {}

  const Transaction& tx_;
  const vm::BlockInfo& block_;
  state::Journal& journal_;
  Bytes row_;  // Empty without an ID.
  std::optional<Hash> first_;
  bool is_expired_ = false;
};

}  // namespace hanse::executor
