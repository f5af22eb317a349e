// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The transactions of FISCO BCOS 2.x: an RLP list of ten signed fields and a signature
// (docs/internals/wire/transactions.md). They decode as native transactions of version 0, so their gas and gas price
// neither limit nor cost anything. Unlike the Tars form, they have one encoding, and their hash covers the signature.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse {

// The fields as they were signed. Views borrow from the encoding.
struct Fisco2Fields {
  U256 nonce, gas_price, gas;
  std::uint64_t block_limit = 0;
  BytesView to;  // Empty for a deployment.
  U256 value;
  BytesView input;
  U256 chain_id, group_id;
  BytesView extra_data;
  Bytes signature;  // In the form of crypto/suite.hpp.
};

// Tells the two encodings of native transactions apart. Whatever is a Tars transaction stays one.
bool has_fisco2_encoding(BytesView encoded);
inline bool is_fisco2(const Transaction& tx) {
  return tx.kind == TransactionKind::native && has_fisco2_encoding(tx.encoded);
}

// Errors: malformed.
Result<Fisco2Fields> decode_fisco2_fields(BytesView encoded);

// Sets tx.encoded. The Go SDK drops the leading zeros of an SM2 key. They are restored, so that whoever relays the
// transaction cannot choose between two hashes.
Result<UnverifiedTransaction> parse_fisco2_transaction(Suite suite, BytesView encoded);

// Ignores the signature in `fields`.
Bytes sign_fisco2_transaction(const KeyPair& key, const Fisco2Fields& fields);

}  // namespace hanse
