// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transactions, receipts, blocks and status codes in the JSON of FISCO BCOS 2.x. Quantities are hex strings, and an
// absent address is zero.
#pragma once

#include "access/rpc/answer.hpp"
#include "codec/json_writer.hpp"
#include "protocol/ethereum/bloom.hpp"
#include "protocol/ports/block_requests.hpp"

namespace hanse::rpc::fisco2 {

enum ErrorCode : int {
  kUnknownGroup = -40001,
  kUnknownBlockHash = -40003,
  kUnknownBlockNumber = -40004,
  kBadIndex = -40005,
  kUnknownSetting = -40008,
  kRateLimited = -40011,
  kDenied = -40012,
  kOutcomeUnknown = 50001,  // The SDKs' own status for a receipt that did not arrive in time.
};

RpcError node_error(const Error& error);
// The code is the status of a 2.x receipt. It is kOutcomeUnknown unless the transaction was certainly not accepted.
RpcError submit_error(const Error& error);
// The same for an accepted transaction, which other nodes may still commit.
RpcError wait_error(const Error& error);

std::optional<std::int64_t> parse_number(std::string_view text);  // Decimal, or hex with 0x.
std::uint64_t status_of(std::int32_t receipt_status);

struct Position {
  Hash block_hash;
  BlockNumber block_number = 0;
  std::uint64_t index = 0;
};

// A pending transaction has no position.
void write_transaction(JsonWriter& json, const Transaction& tx, const std::optional<Position>& position);
void write_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Hash& block_hash);
void write_receipt_members(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Hash& block_hash);
// The Channel protocol reports every failure to send as a receipt without a block.
std::string failure_receipt(const Hash& transaction, const RpcError& error);

struct BlockShape {
  bool is_header = false;
  bool is_full = false;  // With signatures, and for a block with whole transactions.
};
std::string block_json(const port::BlockView& block, const Bloom& bloom, BlockShape shape);

}  // namespace hanse::rpc::fisco2
