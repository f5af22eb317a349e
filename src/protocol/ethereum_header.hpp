// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A block as Ethereum's software computes it: the leaves of its two tries of transactions and receipts, and in groups
// with Feature::ethereum_header its hash (docs/PROOFS.md, "What a header commits to").
#pragma once

#include "protocol/block.hpp"
#include "protocol/bloom.hpp"

namespace hanse {

constexpr std::uint8_t kNativeLeafType = 0x46;  // the EIP-2718 type of a native transaction and of its receipt

void append_transaction_leaf(Bytes& out, const Transaction& tx);
void append_receipt_leaf(Bytes& out, const Transaction& tx, const Receipt& receipt, const Bloom& bloom);

// What Ethereum's header has beyond the native one.
struct EthereumHead {
  Hash hash, parent_hash, transactions_root, receipts_root;
  std::uint64_t gas_limit = 0;
};

Address miner_of(const BlockHeader& header);
Hash mix_hash_of(const BlockHeader& header);  // what contracts read as PREVRANDAO

// Returns the RLP whose hash is ethereum_hash.
Bytes encode_ethereum_header(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom,
                             const Hash& mix_hash);
// Over all that the Web3 port shows of the header, by the rules of Prague. `head.hash` is not read.
Hash ethereum_hash(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom, const Hash& mix_hash);

std::optional<EthereumHead> ethereum_head_of(const BlockHeader& header);  // none: its group has no such headers

// The hash by which the Web3 port and contracts know the block.
Hash web3_hash_of(const BlockHeader& header, const Hash& header_hash);

}  // namespace hanse
