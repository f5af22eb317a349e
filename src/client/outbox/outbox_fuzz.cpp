// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "client/outbox/responses.hpp"
#include "codec/tars.hpp"

namespace hanse::outbox {
namespace {

FUZZ_TARGET(outbox_payment, .per_byte = 256) {
  const auto payment = decode_payment(input);
  if (!payment) return;
  const auto again = decode_payment(tars::encode(*payment));
  CHECK(again && to_json(*again) == to_json(*payment));
}

FUZZ_TARGET(outbox_responses, .per_byte = 256) {
  const std::string json(as_text(input));
  const auto receipt = read_receipt(TransactionKind::web3, json);
  CHECK(!receipt || receipt->block_number >= 0);
  if (const auto payment = read_payment("a", json).value_or(std::nullopt)) CHECK(is_final(payment->state));
  const auto hashes = read_block_transactions(json, 1);
  CHECK(!hashes || hashes->size() * 2 * Hash::kSize <= json.size());
}

}  // namespace
}  // namespace hanse::outbox
