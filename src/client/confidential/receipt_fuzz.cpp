// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "client/confidential/receipt.hpp"

namespace hanse::wallet {
namespace {

FUZZ_TARGET(payment_receipt, .per_byte = 256, .fixed = 1u << 20) {
  const auto receipt = parse_receipt(as_text(input));
  if (!receipt) return;
  const std::string again = format_receipt(*receipt);
  CHECK(format_receipt(parse_receipt(again).value()) == again);
}

}  // namespace
}  // namespace hanse::wallet
