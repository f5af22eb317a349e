// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reading Ethereum's Merkle-Patricia trie from the nodes on one path (Yellow Paper, appendix D; EIP-1186), with the
// hash of either suite. Errors: bad_encoding, whose text says what is wrong with the nodes.
#pragma once

#include <optional>
#include <vector>

#include "base/uint256.hpp"
#include "crypto/suite.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::proof {

// From the root down. A node shorter than a hash stands inside its parent and is not listed.
using Nodes = std::vector<Bytes>;

// The rows of built-in contracts are the slots of this account.
constexpr Address kRowsAccount = built_in(0x1fff);

const Hash& empty_root(Suite suite);

// The value under `key`, or none where the nodes show that there is none. Every node must be needed.
Result<std::optional<Bytes>> value_in(Suite suite, const Hash& root, BytesView key, const Nodes& nodes);

struct Account {
  std::uint64_t nonce = 0;
  U256 balance;
  Hash storage_root, code_hash;
  bool exists = false;  // otherwise the members above are those of an empty account
};
Result<Account> account_in(Suite suite, const Hash& state_root, const Address& address, const Nodes& nodes);
Result<Hash> slot_in(Suite suite, const Hash& storage_root, const Hash& slot, const Nodes& nodes);  // zero: none

}  // namespace hanse::proof
