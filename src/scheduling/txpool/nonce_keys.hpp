// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys that a transaction uses up. Of the transactions that share a key, at most one waits and at most one runs.
#pragma once

#include <boost/container/static_vector.hpp>

#include "protocol/scheduling.hpp"

namespace hanse::txpool {

// Variants of one native transaction can differ in both identity and nonce, so their hash is a second key.
inline boost::container::static_vector<Hash, 2> nonce_keys_of(const TxSummary& tx) {
  if (tx.kind != TransactionKind::native) return {};
  if (tx.hash_key) return {tx.nonce_key, *tx.hash_key};
  return {tx.nonce_key};
}

}  // namespace hanse::txpool
