// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's trie over a list, keyed by the RLP of each index. Items must have at least 32 bytes, so that no node is
// embedded in another.
#pragma once

#include <functional>

#include "protocol/block.hpp"
#include "protocol/proof/trie_nodes.hpp"

namespace hanse::commitment {

Hash list_root(Suite suite, const Messages& items);
// Builds the trie once, and returns a function that gives the proof of an item. There must be at least one item.
using ListProver = std::function<proof::Nodes(std::size_t index)>;
ListProver list_prover(Suite suite, const Messages& items);

// These encode the leaves of a block's two tries. Each transaction needs a receipt. `all` receives the block's bloom.
Messages transaction_leaves(std::span<const Transaction* const> transactions);
Messages receipt_leaves(std::span<const Transaction* const> transactions, std::span<const Receipt> receipts,
                        FixedBytes<256>& all);

}  // namespace hanse::commitment
