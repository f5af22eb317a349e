// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the leaves of the three kinds of trie hold. A node keeps a leaf's key and a short form of its value:
//
//   trie       key                      path        value in a node                     value that is hashed
//   accounts   address                  H(key)      AccountLeaf                         RLP of the four fields
//   slots      slot                     H(key)      the word without leading zeros      RLP of that
//   rows       the key in the state     H(H(key))   H(row) without leading zeros        RLP of that
#pragma once

#include "base/uint256.hpp"
#include "protocol/proof/trie_nodes.hpp"
#include "storage/commitment/node.hpp"

namespace hanse::commitment {

inline bool is_rows_trie(const Owner& owner) { return owner == proof::kRowsAccount; }

Hash path_of(Suite suite, const Owner& owner, BytesView key);
BytesView without_zeros(BytesView word);

// An account whose four fields are all empty has no leaf.
struct AccountLeaf {
  std::uint64_t nonce = 0;
  U256 balance;
  std::optional<Hash> storage_root, code_hash;
  bool operator==(const AccountLeaf&) const = default;

  static AccountLeaf of(BytesView value);  // Accepts any input. Empty input gives the empty account.
  void append_to(Bytes& value) const;      // Appends nothing for the empty account.
};

// Replaces `out` with the value that is hashed.
void hashed_value(Suite suite, const Owner& owner, BytesView value, Bytes& out);

}  // namespace hanse::commitment
