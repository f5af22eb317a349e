// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes the payments that a transaction asks a token to make. A failed transaction has no events, so only its input
// names the payees.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse::node::index {

struct RequestedPayment {
  Address from, to;  // Zero for a mint or a redemption.
  U256 amount;
  std::string_view reference;  // Points into the transaction's input.
};

// Recognises direct calls of ERC-20 and of the library's RegulatedToken. Returns nothing for any other or malformed
// input. It reads at most 256 payments of a batch, and 1,024 bytes of each reference.
std::vector<RequestedPayment> requested_payments(const Transaction& tx);

}  // namespace hanse::node::index
