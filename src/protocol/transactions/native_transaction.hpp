// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Native transactions: the tars Transaction of FISCO BCOS, versions 0, 1 and 2. Only `data` is signed; of an unsigned
// member (import time, attribute, extra data, and in v0 value, gas and fees) nothing that executes may depend.
#pragma once

#include "protocol/transaction.hpp"
#include "protocol/transactions/tars_native.hpp"

namespace hanse {

// What is signed, and what clients know as the transaction's hash. docs/internals/wire/transactions.md §2.2.
Hash native_transaction_hash(Suite suite, const native::TransactionData& data);

Result<UnverifiedTransaction> parse_native_transaction(BytesView encoded);   // without tx.encoded

// Refuses a call that somebody gave another recipient, or none, by cutting it inside its nonce or its input
// (docs/internals/wire/transactions.md). This is a rule of admission and not of parsing, because stored blocks may hold
// such a transaction.
Result<void> check_is_uncut(const Transaction& tx);

}  // namespace hanse
