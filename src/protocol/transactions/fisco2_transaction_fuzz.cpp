// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"
#include "protocol/transactions/identity.hpp"

namespace hanse {
namespace {

// What a node stores decodes to the same transaction, and an ECDSA transaction has one encoding.
FUZZ_TARGET(transaction_fisco2) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    auto tx = decode_stored_transaction(suite, {TransactionKind::native, to_bytes(input)}, Address{{7}});
    if (!tx || !has_fisco2_encoding(input)) continue;
    CHECK(is_fisco2(*tx) && tx->hash == hash_of(suite, tx->encoded));
    CHECK(suite == Suite::sm || equal(tx->encoded, input));
    const auto again = decode_stored_transaction(suite, {TransactionKind::native, tx->encoded}, Address{{7}});
    CHECK(again && again->identity == tx->identity && again->input == tx->input);
    use_identity_v2(suite, *tx);
  }
}

}  // namespace
}  // namespace hanse
