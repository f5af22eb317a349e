// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds an account's confidential payments in the token's events. It needs no key.
#pragma once

#include "client/confidential/token.hpp"

namespace hanse::wallet {

struct PastPayment {
  BlockNumber block = 0;
  std::uint64_t log_index = 0;  // Within the block.
  Hash transaction;
  PaymentEvent event;
  std::optional<std::uint64_t> amount = {};  // Unset until a key has decrypted it.
};

struct PaymentHistory {
  BlockNumber first_block = 0;        // The oldest block that was searched.
  bool lacks_blocks = false;          // The node does not have all blocks that were asked for.
  std::vector<PastPayment> payments;  // Oldest first.
};

// Searches the blocks that the node has, from `first` to the pinned block. Errors: bad_encoding, and those of the node.
Result<PaymentHistory> find_payments(Token& token, const Address& account, BlockNumber first);

}  // namespace hanse::wallet
