// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys that a transaction uses up. Of the transactions that share a key, at most one waits and at most one runs.
#pragma once

#include <array>

#include "protocol/scheduling.hpp"

namespace hanse::txpool {

struct NonceKeys {
  std::array<Hash, 2> keys;
  std::size_t count = 0;

  const Hash* begin() const { return keys.data(); }
  const Hash* end() const { return keys.data() + count; }
};

// Variants of one native transaction can differ in both identity and nonce, so their hash is a second key.
inline NonceKeys nonce_keys_of(const TxSummary& tx) {
  if (tx.kind != TransactionKind::native) return {};
  if (tx.hash_key) return {{tx.nonce_key, *tx.hash_key}, 2};
  return {{tx.nonce_key}, 1};
}

}  // namespace hanse::txpool
