// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/payment_records.hpp"

#include "base/hex.hpp"

namespace hanse::state {

Result<std::optional<PaymentRecord>> find_payment(const StateReader& state, const Address& sender, const Hash& key) {
  const std::optional<Bytes> row = TRY(state.get(table_key(kPaymentTable, payment_row(sender, key))));
  return decode_payment_record(row);
}

Result<void> check_payment_tag(const StateReader& state, Features features, const Address& sender,
                               const Result<std::optional<PaymentTag>>& tag, const Hash& own) {
  if (!tag) return pass(tag);
  const std::optional<PaymentTag>& given = *tag;
  if (!given) return {};
  if (!has_payment_ids(features))
    return fail(Code::malformed, "the group would ignore this payment ID; enable {}", kPaymentIdsKey);
  const auto first = TRY(find_payment(state, sender, given->key));
  if (!first || first->transaction == own) return {};
  return fail(Code::duplicate_payment, "transaction {} in block {} has used this payment ID, and its status is {}",
              to_hex0x(first->transaction), first->block_number, name_of(first->outcome));
}

}  // namespace hanse::state
