// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A block as Ethereum's software computes it: the leaves of its two tries of transactions and receipts, and in groups
// with Feature::ethereum_header its hash (docs/reference/proof-format.md).
#pragma once

#include "protocol/block.hpp"
#include "protocol/ethereum/bloom.hpp"

namespace hanse {

constexpr std::uint8_t kNativeLeafType = 0x46;  // the EIP-2718 type of a native transaction and of its receipt

void append_transaction_leaf(Bytes& out, const Transaction& tx);
void append_receipt_leaf(Bytes& out, const Transaction& tx, const Receipt& receipt, const Bloom& bloom);

// The fields of Ethereum's header that the native header lacks.
struct EthereumHead {
  Hash hash, parent_hash, transactions_root, receipts_root;
  std::uint64_t gas_limit = 0;
};

// For an imported block, the next three functions return what its old header has.
Address miner_of(const BlockHeader& header);
Hash mix_hash_of(const BlockHeader& header);  // Returns the value that contracts read as PREVRANDAO.

// Returns the RLP whose hash is ethereum_hash.
Bytes encode_ethereum_header(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom,
                             const Hash& mix_hash);
// Hashes the header as the Web3 API shows it, by the rules of Prague. Ignores `head.hash`.
Hash ethereum_hash(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom, const Hash& mix_hash);

// Returns nothing if the block's group does not use Ethereum headers.
std::optional<EthereumHead> ethereum_head_of(const BlockHeader& header);

// Returns the block hash that the Web3 API and contracts see.
Hash web3_hash_of(const BlockHeader& header, const Hash& header_hash);

}  // namespace hanse
