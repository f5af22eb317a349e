// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recovering the senders of transactions with the help of signature hints.
#pragma once

#include "crypto/signature_hints.hpp"
#include "protocol/transaction.hpp"

namespace hanse {

// The hint for the transaction at this index of a message. Hints are never hashed or stored.
struct TransactionHint {
  std::uint32_t index = 0;
  SignatureHint hint;

  bool operator==(const TransactionHint&) const = default;
  static void fields(auto& self, auto&& field) { field(1, self.index), field(2, self.hint); }
};

// Returns the same as with_signers without hints. `hints` is empty or has one slot per transaction.
std::vector<Result<Transaction>> with_signers(Suite suite, std::span<UnverifiedTransaction> hashed,
                                              std::span<HintSlot> hints);

}  // namespace hanse
