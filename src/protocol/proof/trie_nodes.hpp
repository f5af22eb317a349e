// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies and reads one path of a Merkle-Patricia trie (Yellow Paper, appendix D; EIP-1186), with either suite's hash.
// All functions fail with bad_encoding if the nodes are invalid.
#pragma once

#include <optional>
#include <vector>

#include "base/uint256.hpp"
#include "crypto/suite.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::proof {

// The nodes of a path, root first. A node shorter than a hash is embedded in its parent and is not listed.
using Nodes = std::vector<Bytes>;

// The rows of built-in contracts are the slots of this account.
constexpr Address kRowsAccount = built_in(0x1fff);

const Hash& empty_root(Suite suite);

// Returns the value of `key`, or nothing if the nodes prove its absence. Unused nodes are an error.
Result<std::optional<Bytes>> value_in(Suite suite, const Hash& root, BytesView key, const Nodes& nodes);

struct Account {
  std::uint64_t nonce = 0;
  U256 balance;
  Hash storage_root, code_hash;
  bool exists = false;  // otherwise the members above are those of an empty account
};
Result<Account> account_in(Suite suite, const Hash& state_root, const Address& address, const Nodes& nodes);
// Returns zero if the slot is absent.
Result<Hash> slot_in(Suite suite, const Hash& storage_root, const Hash& slot, const Nodes& nodes);

}  // namespace hanse::proof
