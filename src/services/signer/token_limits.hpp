// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a caller may spend of one token, and how the signer recognises that spending in a call.
#pragma once

#include "client/shell/amount.hpp"
#include "codec/json_writer.hpp"
#include "protocol/transaction.hpp"

namespace hanse::signer {

struct TokenLimits {
  Address token;
  shell::Currency currency;
  std::vector<Address> payees;  // Empty allows all.
  // The first two apply to the sum of a transaction's payments, and the last to any 24 hours.
  std::optional<U256> amount_max, approval_above, daily_max;
};

struct TokenPayment {
  Address payee;  // or the spender of an allowance
  U256 amount;
};

bool calls_function(BytesView input, std::string_view function);

// Decodes a transfer from the sender's own account, a batch of them, or an approval.
// Errors: bad_encoding, also for any other call.
Result<std::vector<TokenPayment>> token_payments_in(BytesView input);

// Adds the member "payments" to an open JSON object, if the input has any. Amounts are in base units.
void write_token_payments(JsonWriter& json, BytesView input);

// Returns what the transaction spends. It does not check the daily limit or the approval. Errors: refused.
Result<U256> check_token_call(const TokenLimits& limits, const Transaction& tx);

// What the ledger shows for the last 24 hours, and the first nonce that it has not executed.
struct Spent {
  U256 amount;
  std::uint64_t next_nonce = 0;
};

// Any signer with the key may have signed the nonces between the ledger's and this one, so each of them counts as the
// largest payment that the caller can make. The limit then holds whichever transactions are executed.
// Errors: refused, and rate_limited if those nonces must be executed first.
Result<void> check_daily_limit(const TokenLimits& limits, const Spent& spent, std::uint64_t nonce, const U256& amount);

}  // namespace hanse::signer
