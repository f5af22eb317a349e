// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks, transactions, receipts and logs in the JSON shapes of Ethereum (execution-apis): quantities are 0x hex without
// leading zeros, times are seconds.
#pragma once

#include "codec/json_writer.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::web3 {

// Where a transaction was run.
struct Place {
  Hash block_hash;
  BlockNumber block_number = 0;
  std::uint32_t index = 0;
  TimeMs block_time_ms = 0;

  Place of(const Receipt& receipt) const {
    return {block_hash, block_number, receipt.transaction_index, block_time_ms};
  }
};

Place place_of(const port::BlockView& block);  // of its first transaction
Place place_of(const Receipt& receipt, const port::TransactionView& view);

void write_access_list(JsonWriter& json, const std::vector<AccessListEntry>& list);
// `receipt` is null while it waits in the pool.
void write_transaction(JsonWriter& json, const Transaction& tx, const Receipt* receipt, const Place* place);
// Without a block, and without `gasPrice` if the transaction has a fee cap, so that a client can sign it as it is.
void write_unsigned_transaction(JsonWriter& json, const Transaction& tx);
void write_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Place& place);
// As Otterscan asks for it: with the time of its block, and null for logs that it does not want.
void write_dated_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Place& place,
                         bool with_logs);
void write_log(JsonWriter& json, const LogEntry& log, const Place& place, const Hash& transaction_hash,
               std::uint32_t log_index, std::string_view path = {});  // a path replaces the address

// A block with what its answer is written from. `full`: with transactions, else their hashes. An imported block needs
// its transactions in either case, because its size is that of its RLP.
struct WholeBlock {
  port::BlockView block;
  std::vector<Receipt> receipts;
  std::uint64_t gas_limit = 0;
  port::BlockOverride instead;  // of a simulated one
  bool pending = false;         // not made yet: nobody knows its hash and who makes it
};
// The hashes and roots that the block's JSON shows.
EthereumHead shown_head(const WholeBlock& whole);
Hash shown_mix_hash(const WholeBlock& whole);
// Ethereum's binary encodings.
Bytes raw_header(const WholeBlock& whole);
Bytes raw_block(const WholeBlock& whole);
Result<std::string> uncle_json(BytesView header_rlp);
void write_block(JsonWriter& json, const WholeBlock& whole, bool full);
void write_head(JsonWriter& json, const WholeBlock& whole);  // without size and transactions
// Without bloom and transactions, of an object that the caller closes.
void write_block_summary(JsonWriter& json, const WholeBlock& whole);
void write_block_members(JsonWriter& json, const WholeBlock& whole, bool full);  // of an object that the caller closes

}  // namespace hanse::rpc::web3
