// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests of the node port (node_port.hpp) that submit transactions and read blocks, receipts and logs.
#pragma once

#include <variant>

#include "protocol/block.hpp"

namespace hanse::port {

// A point of the chain: a number, a header hash, or the latest decided block (none).
using BlockRef = std::variant<std::monostate, BlockNumber, Hash>;

struct BlockView {  // a decided block with what a client may ask of it
  BlockHeader header;
  Hash hash;
  Certificate certificate;
  std::vector<IndexedSignature> header_signatures;  // FISCO signatureList, over the header hash
  std::vector<Hash> transaction_hashes;             // those run, in order
  std::vector<Transaction> transactions;            // filled when asked for
  std::size_t size = 0;                             // bytes as stored
  std::optional<Hash> prevrandao;                   // that a developer chose; none: it follows from the parent
  static void fields(auto& self, auto&& field) {
    field(1, self.header), field(2, self.hash), field(3, self.certificate), field(4, self.header_signatures);
    field(5, self.transaction_hashes), field(6, self.transactions), field(7, self.size), field(8, self.prevrandao);
  }
};

struct TransactionView {  // a transaction, and where it was run if it was
  Transaction transaction;
  std::optional<Receipt> receipt;  // none: pending
  Hash block_hash;
  TimeMs block_time_ms = 0;
  std::optional<Hash> ethereum_block_hash;  // with Feature::ethereum_header
  static void fields(auto& self, auto&& field) {
    field(1, self.transaction), field(2, self.receipt), field(3, self.block_hash), field(4, self.block_time_ms);
    field(5, self.ethereum_block_hash);
  }
};

struct SubmitTransaction {  // answers once it is in the pool; errors are admission codes
  using Reply = Hash;
  EncodedTransaction transaction;
  static void fields(auto& self, auto&& field) { field(1, self.transaction); }
};

struct WaitReceipt {  // answers when the transaction is decided; timeout otherwise
  using Reply = TransactionView;
  Hash hash;
  std::uint32_t timeout_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.hash), field(2, self.timeout_ms); }
};

struct GetTransaction {
  using Reply = TransactionView;
  Hash hash;
  static void fields(auto& self, auto&& field) { field(1, self.hash); }
};  // not_found

struct GetBlock {
  using Reply = BlockView;
  BlockRef block;
  bool with_transactions = false;
  static void fields(auto& self, auto&& field) { field(1, self.block), field(2, self.with_transactions); }
};  // not_found

struct GetBlockReceipts {
  using Reply = std::vector<Receipt>;
  BlockRef block;
  static void fields(auto& self, auto&& field) { field(1, self.block); }
};

struct GetHead {
  struct Reply {
    BlockNumber number = 0;
    Hash hash;
    TimeMs timestamp_ms = 0;
    std::optional<Hash> ethereum_hash;  // with Feature::ethereum_header
    static void fields(auto& self, auto&& field) {
      field(1, self.number), field(2, self.hash), field(3, self.timestamp_ms), field(4, self.ethereum_hash);
    }
  };
  bool must_be_current = false;  // Set it to resolve `latest` for a query. Errors: not_current.
  static void fields(auto& self, auto&& field) { field(1, self.must_be_current); }
};

struct GetLogs {  // names blocks as the Web3 port does
  struct Entry {
    LogEntry log;
    BlockNumber block_number = 0;
    Hash block_hash;
    Hash transaction_hash;
    std::uint32_t transaction_index = 0;
    std::uint32_t log_index = 0;
    TimeMs block_time_ms = 0;
    std::string path;  // if set, the WASM port shows it instead of the log's address
    static void fields(auto& self, auto&& field) {
      field(1, self.log), field(2, self.block_number), field(3, self.block_hash), field(4, self.transaction_hash);
      field(5, self.transaction_index), field(6, self.log_index), field(7, self.block_time_ms);
      field(8, self.path);
    }
  };
  using Reply = std::vector<Entry>;  // too_large beyond `limit` entries, unless one block has them all
  BlockNumber first = 0, last = 0;
  std::vector<Address> addresses;         // any of; empty: all
  std::vector<std::vector<Hash>> topics;  // by position: any of; empty: any
  std::uint32_t limit = 10'000;
  static void fields(auto& self, auto&& field) {
    field(1, self.first), field(2, self.last), field(3, self.addresses), field(4, self.topics);
    field(5, self.limit);
  }
};

struct GetPendingBlock {  // what the next block would hold if it were made now, in its order. It has not run: no hash,
                          // roots, receipts
  using Reply = BlockView;
  static void fields(auto&, auto&&) {}
};

// What comes after a place that the asker knows, once there is something; nothing when the time is over.
struct WaitBlocks {  // the Web3 port's hashes of the blocks above a number, in order, perhaps not all of them yet
  using Reply = std::vector<Hash>;
  BlockNumber above = 0;
  std::uint32_t timeout_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.above), field(2, self.timeout_ms); }
};

struct WaitTransactions {  // that the pool took; who asks rarely may miss some
  struct Reply {
    std::uint64_t place = 0;
    std::vector<Hash> hashes;
    static void fields(auto& self, auto&& field) { field(1, self.place), field(2, self.hashes); }
  };  // `place`: where to go on
  std::optional<std::uint64_t> after;  // none: the place alone, at once
  std::uint32_t timeout_ms = 0;
  static void fields(auto& self, auto&& field) { field(1, self.after), field(2, self.timeout_ms); }
};

}  // namespace hanse::port
