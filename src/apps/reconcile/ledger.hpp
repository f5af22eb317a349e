// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger side of a reconciliation: the tables of an export, or the same tables read directly from a node. Calls
// block, and come from one thread.
#pragma once

#include <optional>

#include "apps/export/model/sink.hpp"
#include "net/client/server_url.hpp"

namespace hanse::reconcile {

struct LedgerDescription {
  std::string name;     // for the report, without secrets
  std::string genesis;  // in hex; identifies the ledger in the state file
  // The node that serves proofs. `url` is empty for archives and channels, and `group` is empty for a Web3 port.
  net::ServerUrl url;
  std::string group;
};

// Block times in milliseconds since 1970. An absent bound is the start or the current end of the ledger.
struct Period {
  std::optional<std::int64_t> from_ms;  // inclusive
  std::optional<std::int64_t> to_ms;    // exclusive
};

// Both ends are included. An empty range has last == first - 1.
struct BlockRange {
  std::int64_t first = 0;
  std::int64_t last = -1;
};

// What a reader must know about a result. A run with a doubt is never reported as clean.
struct Caveats {
  std::vector<std::string> notes;
  std::vector<std::string> doubts;  // Each says what may be missing, and how to remove the doubt.
};

// Addresses are in lower-case hex with 0x. At least one is set.
struct BalanceQuery {
  std::string token;    // an ERC-20 token; empty for the chain's coin
  std::string account;  // empty for the token's total supply
};

// What a token says about its amounts.
struct TokenUnit {
  std::optional<int> decimals;
  std::string symbol;
};

class Ledger {
 public:
  virtual ~Ledger() = default;

  virtual LedgerDescription description() const = 0;
  virtual std::vector<exporter::TablePtr> tables() const = 0;
  // Call this first, unless the run ends at a given block. Returns a doubt if the ledger may lack blocks from before
  // `end_ms`, or without it from before the ledger was opened, and otherwise an empty string. It may wait a few
  // seconds.
  virtual Result<std::string> confirm_head(const exporter::Table& table, std::optional<std::int64_t> end_ms) = 0;
  // Returns exactly the blocks of the period; without bounds, all blocks for which the table is complete. A period may
  // end after the chain's newest block. Fails if the source has blocks in the period that the table lacks.
  virtual Result<BlockRange> find_blocks(const exporter::TablePtr& table, const Period& period) = 0;
  // A table with a transaction_time is not ordered by time. For such a table, find_blocks() returns all blocks, and
  // scan() yields only the rows in the period of the latest find_blocks() call.
  //
  // Passes each row of these blocks to `visit` once, in bounded chunks and in any order. The range is not empty and
  // lies within one that find_blocks() returned. A mirror yields its current rows, or fails with not_supported.
  // For a contract's table, it also passes that table's rows in undecoded_logs or undecoded_calls.
  virtual Result<void> scan(const exporter::TablePtr& table, BlockRange blocks, const exporter::RowVisitor& visit) = 0;
  // Call this after the scans.
  virtual Caveats caveats(const exporter::Table& /*table*/) const { return {}; }
  // Describes a token that has a transfer in `block`. What is unknown stays empty.
  virtual Result<TokenUnit> token_unit(const std::string& address, std::int64_t block) = 0;
  // Returns the timestamp of a group's block.
  virtual Result<std::int64_t> block_time(std::int64_t block) = 0;
  // Returns the balance after `block`, as a decimal integer of the smallest unit. It is zero before the token exists.
  // Fails if the ledger cannot tell.
  virtual Result<std::string> balance(const BalanceQuery& /*query*/, std::int64_t /*block*/) {
    return fail(Code::not_supported, "this ledger has no balances");
  }
};

}  // namespace hanse::reconcile
