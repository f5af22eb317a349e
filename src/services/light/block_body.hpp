// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A block's transactions and receipts, limited to what its two tries commit to and what can be derived from that. A
// trie leaf does not record why a transaction failed, so every failure has the status `unknown`.
#pragma once

#include "services/light/epochs.hpp"

namespace hanse::light {

struct Body {
  std::vector<Transaction> transactions;  // Native transactions have only kind, hash, sender, to, value and input.
  std::vector<Receipt> receipts;          // One per transaction.
};

Result<Transaction> decode_either_kind(Suite suite, BytesView encoded);
Receipt receipt_of(proof::ProvenReceipt proven);

// Verifies `claimed` against the block's roots. It needs only the fields stored in the leaves. Errors: bad_encoding.
Result<Body> check_body(const Block& block, Body claimed);

// Fills in each receipt's position, gas, price and contract address. `body` is the block's body or a prefix of it.
void complete_receipts(const Block& block, Body& body);

// False for a native transaction that paid: its leaf lacks the price that it offered. Also false for a
// governance call, which is free if a governor sent it.
bool is_price_proven(const Block& block, const Transaction& tx);

}  // namespace hanse::light
