// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The transactions and receipts of a block, with nothing in them but what its two tries commit to and what follows from
// that. A leaf does not say why a transaction failed, so each failure has the status `unknown`.
#pragma once

#include "management/light/epochs.hpp"

namespace hanse::light {

struct Body {
  std::vector<Transaction> transactions;  // of a native one only kind, hash, sender, to, value and input
  std::vector<Receipt> receipts;          // one for each
};

Result<Transaction> decode_either_kind(Suite suite, BytesView encoded);
Receipt receipt_of(proof::ProvenReceipt proven);

// `claimed` needs only what the leaves hold. Errors: bad_encoding.
Result<Body> check_body(const Block& block, Body claimed);

// Fills in the place, gas, price and contract of each receipt. `body` is the block's, or a beginning of it.
void complete_receipts(const Block& block, Body& body);

// False for a native transaction that paid: its leaf lacks the price that it offered. Also false for a
// governance call, which is free if a governor sent it.
bool is_price_proven(const Block& block, const Transaction& tx);

}  // namespace hanse::light
