// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "protocol/payment_id.hpp"

namespace hanse {
namespace {

FUZZ_TARGET(payment_id, .per_byte = 256) {
  if (const auto id = parse_payment_id(as_text(input))) CHECK(parse_payment_id(*id) == *id);
  if (const auto record = decode_payment_record(input).value_or(std::nullopt))
    CHECK(name_of(record->outcome) != "unknown");
  Transaction tx{.kind = TransactionKind::native, .nonce_text = std::string(as_text(input))};
  const auto tag = payment_tag_of(tx).value_or(std::nullopt);
  if (!tag) return;
  add_payment_tag(*tag, tx);
  CHECK(payment_tag_of(tx).value_or(std::nullopt) == tag);
}

}  // namespace
}  // namespace hanse
