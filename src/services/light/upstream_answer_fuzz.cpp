// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "services/light/upstream_answer.hpp"

namespace hanse::light {
namespace {

// A result that was read is JSON again, and every reader of results ends on it.
FUZZ_TARGET(light_answer, .per_byte = 256, .fixed = 1u << 20) {
  const auto outcome = read_outcome(as_text(input));
  if (!outcome) return;
  if (!*outcome) {
    CHECK(outcome->error().message.size() <= 400);
    const Error error = error_of(outcome->error());
    CHECK(error.cause != Cause::too_many_epochs || error.block_number > 0);
    return;
  }
  const std::string& result = **outcome;
  CHECK(read_outcome(fmt::format(R"({{"result":{}}})", result)).has_value());
  if (const auto bytes = read_hex(result)) CHECK(2 * bytes->size() < result.size());
  if (const auto hashes = read_transaction_hashes(result)) CHECK(hashes->size() * 2 * Hash::kSize < result.size());
  if (const auto claimed = read_receipts(result)) CHECK(claimed->transactions.size() == claimed->receipts.size());
}

}  // namespace
}  // namespace hanse::light
