// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The queries and replies that ReadExport carries (docs/internals/wire/export.md). Each query has one page of bounded
// size as its result, except that a page never splits a block or a row. A large page travels in several chunks.
//
// An older node skips unknown tags, so a field that it must not ignore needs a new alternative in ExportQuery.
#pragma once

#include <variant>

#include "protocol/assets/coin_movement.hpp"
#include "protocol/assets/token_events.hpp"

namespace hanse::port {

constexpr std::size_t kExportTableCountMax = 1'000;  // names in one query
constexpr std::size_t kExportTableNameSizeMax = 42;  // without /tables/
// In a FISCO BCOS 2.x group, this table has a row for each table. A query includes it only by name.
constexpr std::string_view kFisco2Catalogue = "_sys_tables_";

struct ExportInfo {
  struct Page {
    std::string group;
    Hash genesis;  // the header hash of the genesis block
    Hash head_hash;
    BlockNumber oldest_block = 0;
    static void fields(auto& self, auto&& field) {
      field(1, self.group), field(2, self.genesis), field(3, self.head_hash), field(4, self.oldest_block);
    }
  };
  static void fields(auto&, auto&&) {}
};

struct ExportedTransaction {
  TransactionKind kind = TransactionKind::web3;
  Hash hash;
  Address sender;
  Bytes encoded;
  Receipt receipt;
  static void fields(auto& self, auto&& field) {
    field(1, self.kind), field(2, self.hash), field(3, self.sender), field(4, self.encoded), field(5, self.receipt);
  }
};

struct ExportedBlock {
  BlockHeader header;
  Hash header_hash;
  std::vector<ExportedTransaction> transactions;  // those that ran
  std::optional<BlockCoins> coins;  // This and `tokens` are absent unless requested, and an older node omits them.
  std::optional<BlockTokens> tokens;
  static void fields(auto& self, auto&& field) {
    field(1, self.header), field(2, self.header_hash), field(3, self.transactions), field(4, self.coins);
    field(5, self.tokens);
  }
};

// Consecutive blocks from `first`, or none if it does not exist yet. Fails with not_found if it was pruned.
struct ExportBlocks {
  struct Page {
    std::vector<ExportedBlock> blocks;
    static void fields(auto& self, auto&& field) { field(1, self.blocks); }
  };
  BlockNumber first = 0;
  BlockNumber last = 0;
  std::optional<BlockNumber> coins_from;  // The node executes the blocks from this one on again.
  bool with_tokens = false;
  bool omits_transactions = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.first), field(2, self.last), field(3, self.coins_from), field(4, self.with_tokens);
    field(5, self.omits_transactions);
  }
};

// A row of a user table after a block.
struct ExportedRow {
  BlockNumber block = 0;
  std::string table;  // without /tables/
  std::string key_field;
  std::string key;
  // Names and values. Columns that were appended after the row's last write, or were never set, are absent.
  std::vector<std::pair<std::string, std::string>> values;
  bool is_deletion = false;
  // Identifies a row of a FISCO BCOS 2.x table, in which keys repeat. The deletion of such a row has no `key`.
  Bytes id = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.block), field(2, self.table), field(3, self.key_field), field(4, self.key), field(5, self.values);
    field(6, self.is_deletion);
    field(7, self.id);
  }
};

// The rows that the blocks after `after` changed. Fails with not_found if the state after `after` is no longer kept,
// and with wrong_genesis if that block has another header hash.
struct ExportTableWrites {
  struct Page {
    std::vector<ExportedRow> rows;
    BlockNumber last = 0;
    Hash last_hash;
    bool has_fisco2_tables = false;  // The group has such tables, and the node has understood `with_ids`.
    static void fields(auto& self, auto&& field) {
      field(1, self.rows), field(2, self.last), field(3, self.last_hash);
      field(4, self.has_fisco2_tables);
    }
  };
  std::vector<std::string> tables;  // empty selects all
  BlockNumber after = 0;
  Hash after_hash;
  BlockNumber last = 0;
  bool with_ids = false;  // The reader understands ExportedRow::id. Release 0.4.0 would merge the rows of a key.
  static void fields(auto& self, auto&& field) {
    field(1, self.tables), field(2, self.after), field(3, self.after_hash), field(4, self.last);
    field(5, self.with_ids);
  }
};

// The rows after `block`, without those that the latest state no longer has. Fails with not_found like the writes.
struct ExportTableRows {
  struct Page {
    std::vector<ExportedRow> rows;
    Bytes next;  // the next page's `start`; empty after the last page
    static void fields(auto& self, auto&& field) { field(1, self.rows), field(2, self.next); }
  };
  std::vector<std::string> tables;  // empty selects all
  BlockNumber block = 0;
  Bytes start;
  bool with_ids = false;                // As in ExportTableWrites.
  std::optional<std::string> key = {};  // Lets the node skip other keys' rows in FISCO BCOS 2.x tables.
  static void fields(auto& self, auto&& field) {
    field(1, self.tables), field(2, self.block), field(3, self.start);
    field(4, self.with_ids);
    field(5, self.key);
  }
};

struct ExportedContract {
  Address address;
  std::string path;  // of a link or a Liquid contract
  std::string abi;
  std::optional<BlockNumber> first_block;  // when the account was created, if the state history still shows it
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.path), field(3, self.abi), field(4, self.first_block);
  }
};

// The contracts that were deployed with an ABI, and then each path below /apps that leads to an ABI.
struct ExportContracts {
  struct Page {
    std::vector<ExportedContract> contracts;
    Bytes next;
    static void fields(auto& self, auto&& field) { field(1, self.contracts), field(2, self.next); }
  };
  Bytes start;
  static void fields(auto& self, auto&& field) { field(1, self.start); }
};

using ExportQuery = std::variant<ExportInfo, ExportBlocks, ExportTableWrites, ExportTableRows, ExportContracts>;

struct ExportRequest {
  ExportQuery query;
  std::uint64_t offset = 0;
  std::optional<Hash> digest;  // of the first chunk, when requesting a later one
  static void fields(auto& self, auto&& field) { field(1, self.query), field(2, self.offset), field(3, self.digest); }
};

struct ExportChunk {
  Suite suite = Suite::standard;
  BlockNumber head = 0;
  std::uint64_t page_size = 0;
  std::optional<Hash> digest;  // SHA-256 of the encoded page, if it has several chunks
  BytesView bytes;             // borrowed
  bool is_stale = false;       // The node cannot confirm that `head` is the latest block.
  // No later block was final this long before the request arrived, according to a whole quorum. It is absent if no
  // quorum has confirmed `head`, and release 0.4.0 never sends it.
  std::optional<TimeMs> quorum_age_ms = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.suite), field(2, self.head), field(3, self.page_size), field(4, self.digest), field(5, self.bytes);
    field(6, self.is_stale);
    field(7, self.quorum_age_ms);
  }
};

}  // namespace hanse::port
