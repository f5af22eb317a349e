// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The blocks of another Ethereum chain that precede a group's genesis block. Each has a native header, which is a pure
// function of the old block and has no sealers, proposal hash or certificate. Those headers form a hash chain that ends
// in the genesis block, which makes them authentic. HeaderExtra::imported holds the RLP list [header, uncles] or
// [header, uncles, withdrawals] of the old block. Its header is in the form that the old chain hashes, which for IBFT
// and QBFT lacks the seals that differ between nodes.
#pragma once

#include "protocol/block.hpp"
#include "protocol/ethereum/bloom.hpp"

namespace hanse {

struct Withdrawal {
  std::uint64_t index = 0, validator_index = 0;
  Address address;
  std::uint64_t amount_gwei = 0;
};

// The old header's fields in their order, followed by the rest of the block except its transactions.
struct ImportedBlockInfo {
  Hash parent_hash, uncles_hash;
  Address beneficiary;
  Hash state_root, transactions_root, receipts_root;
  Bloom bloom;
  U256 difficulty;
  std::uint64_t number = 0, gas_limit = 0, gas_used = 0, timestamp = 0;  // The timestamp is in seconds.
  Bytes extra_data;
  Hash mix_hash;
  FixedBytes<8> nonce;
  std::optional<U256> base_fee;
  std::optional<Hash> withdrawals_root;
  std::optional<std::uint64_t> blob_gas_used, excess_blob_gas;
  std::optional<Hash> parent_beacon_root, requests_hash;

  Bytes header_rlp;
  std::vector<Bytes> uncles;  // The RLP of each uncle's header.
  std::vector<Hash> uncle_hashes;
  std::optional<std::vector<Withdrawal>> withdrawals;
};

// Decodes the value of HeaderExtra::imported. Fails with malformed.
Result<ImportedBlockInfo> decode_imported_block(BytesView rlp);

bool is_imported(const BlockHeader& header);
// Returns nothing unless the block is imported.
std::optional<ImportedBlockInfo> imported_block_of(const BlockHeader& header);

struct ImportedBlock {
  Bytes rlp;           // The value of HeaderExtra::imported.
  Hash ethereum_hash;  // The hash of the old header.
  // Only kind, type, hash, sender and encoded are used.
  std::vector<Transaction> transactions;
  // One for each transaction, with status (0 or 16), gas_used, contract_address, logs, effective_gas_price and, before
  // Byzantium, post_state. make_imported_header() sets or clears the other fields.
  std::vector<Receipt> receipts;
};

// Besides its parent, an imported header names this earlier block, so that a short path leads to any block.
constexpr BlockNumber skip_target(BlockNumber number) { return number & (number - 1); }

// An imported header commits to its senders, because only the importer knows how old forks recover them.
Hash senders_hash(std::span<const Transaction> transactions);

// Completes the block's receipts, and returns its native header. The arguments are the native hashes of the previous
// block and of skip_target(); block 0 ignores both. It does not check the old header's roots. Fails with malformed.
Result<BlockHeader> make_imported_header(ImportedBlock& block, const Hash& parent_hash, const Hash& skip_hash);

// Returns the extra data if `header` has the form that make_imported_header() gives block `number`. A header's hash
// does not fix the boundaries between its fields, so call this as well as comparing hashes. Fails with malformed.
Result<HeaderExtra> check_imported_header(const BlockHeader& header, BlockNumber number);

// Returns what a ledger stores in place of an imported block's proposal: the hashes of its transactions.
Proposal imported_proposal(const BlockHeader& header, std::span<const Transaction> transactions);

}  // namespace hanse
