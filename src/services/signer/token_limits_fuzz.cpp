// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "services/signer/token_limits.hpp"

FUZZ_TARGET(signer_token_call, .per_byte = 64) {
  if (const auto payments = hanse::signer::token_payments_in(input)) CHECK(payments->size() * 32 <= input.size());
}
