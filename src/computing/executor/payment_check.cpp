// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/payment_check.hpp"

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "protocol/status.hpp"

namespace hanse::executor {

Result<PaymentCheck> PaymentCheck::begin(const GroupConfig& config, const Transaction& tx, const vm::BlockInfo& block,
                                         state::Journal& journal) {
  PaymentCheck check(tx, block, journal);
  const auto tag = effective_payment_tag(config.features, tx);
  if (!tag) return check;
  check.row_ = payment_row(tx.sender, tag->key);
  if (const auto first = TRY(decode_payment_record(TRY(journal.row(kPaymentTable, check.row_)))))
    check.first_ = first->transaction;
  check.is_expired_ = tag->deadline_s != 0 && std::cmp_greater(block.time_s, tag->deadline_s);
  return check;
}

void PaymentCheck::disarm(vm::Message& message) const {
  message.type = std::min<std::uint8_t>(message.type, 2);
  message.to = kPaymentIdAddress;
  message.created.reset();
  message.value = {};
  message.authorizations = {};
  message.gas_limit = std::min(message.gas_limit,
                               intrinsic_gas({.to = message.to, .input = tx_.input, .access_list = tx_.access_list}));
}

// Receipts hash both texts.
Result<void> PaymentCheck::finish(Receipt& receipt) const {
  if (row_.empty()) return {};
  if (runs_nothing()) {
    receipt.status = number_of(first_ ? TransactionStatus::duplicate_payment : TransactionStatus::payment_expired);
    receipt.message = first_ ? "duplicate payment: the first transaction is " + to_hex0x(*first_) : "payment expired";
    receipt.output = abi::error(receipt.message);
  }
  if (first_) return {};
  const PaymentOutcome outcome = is_cancellation(tx_)  ? PaymentOutcome::cancelled
                                 : is_expired_         ? PaymentOutcome::expired
                                 : receipt.status == 0 ? PaymentOutcome::succeeded
                                                       : PaymentOutcome::reverted;
  const PaymentRecord record{tx_.hash, payment_digest(journal_.suite(), tx_), block_.number, outcome,
                             receipt.contract_address};
  return journal_.set_row(kPaymentTable, row_, tars::encode(record));
}

}  // namespace hanse::executor
