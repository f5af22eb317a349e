// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's trie over a list: the key of an item is the RLP of its index. Items have at least 32 bytes, so that no
// node stands inside another.
#pragma once

#include "protocol/block.hpp"
#include "protocol/proof/trie_nodes.hpp"

namespace hanse::commitment {

Hash list_root(Suite suite, const Messages& items);
proof::Nodes list_proof(Suite suite, const Messages& items, std::size_t index);

// The items of a block's two tries; there is a receipt for each transaction. `all` gets the bloom of the block.
Messages transaction_leaves(std::span<const Transaction* const> transactions);
Messages receipt_leaves(std::span<const Transaction* const> transactions, std::span<const Receipt> receipts,
                        FixedBytes<256>& all);

}  // namespace hanse::commitment
