// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows of a group's store: keys and the few values that are not plain tars (docs/internals/storage/keys.md). The
// first byte of a key is its tag. State rows have tags below kFirstLedgerTag, the store's own row has 0xff, everything
// between is here. Numbers in keys are big-endian, so that the order of the keys is the order of the chain.
//
// A row costs some forty bytes and a search of its own, and most transactions and receipts are smaller than a block of
// a table, which is what a read fetches anyway. So kTogether neighbours stand in one row, each after its size.
#pragma once

#include "base/result.hpp"
#include "protocol/block.hpp"
#include "storage/kv/format.hpp"

namespace hanse::ledger {

constexpr std::uint8_t kFirstLedgerTag = kv::kFirstOrderedTag;

enum class Tag : std::uint8_t {
  head = 0x80,               // → Head
  header = 0x81,             // number → header hash ‖ tars BlockHeader
  proposal = 0x82,           // number → tars ProposalHead
  certificate = 0x83,        // number → tars Certificate
  transaction_place = 0x84,  // first 20 bytes of the transaction hash → tars Place
  body = 0x85,               // number ‖ payload hash ‖ place / kTogether → kind ‖ sender ‖ encoded form of each
  receipt = 0x86,            // number ‖ index / kTogether → tars Receipt of each
  block_number = 0x87,       // header hash → number
  log_filter = 0x88,         // number → filter (log_filter.hpp); only of blocks with logs
  config = 0x89,             // first number of the epoch → tars GroupConfig
  header_signatures = 0x8a,  // number → tars list of IndexedSignature (FISCO signatureList)
  nonce_keys = 0x8b,         // number → one or two keys for each native transaction that ran, if any did
  native_hashes = 0x8c,      // number → hashes of all that ran; only where native ones did (their identity differs)
  log_record = 0x8d,         // consensus log: position → number or −1 ‖ record
  payload = 0x8e,            // number ‖ payload hash → payload: identities, 32 bytes each
  refused = 0x8f,            // first 20 bytes of the hash of a web3 transaction that left its nonce unused → nothing
  history = 0x90,            // state row ‖ number → what it held before that block (state_history.hpp)
  history_begin = 0x91,      // → number of the first block whose state the rows of `history` give
  history_blocks = 0x92,     // → how many blocks back of the last they were kept since
  log_section = 0x93,        // last block of a section (log_index.hpp) → its first block
  log_page = 0x94,           // last block of a section ‖ page → its items and their blocks
  begun = 0x95,            // → when this store was begun, in ms: what was decided earlier, its node may have voted for
  trie_node = 0x96,        // place of a node → its row (storage/commitment/node.hpp), as of the last save
  trie_changes = 0x97,     // number → root after that block ‖ the keys that it changed (trie_rows.hpp)
  saved_tries = 0x98,      // → SavedTries
  first_whole = 0x99,      // → number of the first block after 0 whose transactions and receipts are here; none: all
  import_progress = 0x9a,  // → ImportProgress (history_writer.hpp); only until the genesis block is written
  empty_account = 0x9b,    // address → nothing; the same, for each account that has been empty
};
constexpr std::uint32_t kTogether = 16;

Bytes key_of(Tag tag);
Bytes key_of(Tag tag, BlockNumber number);
Bytes key_of(Tag tag, const Hash& hash);
Bytes key_of(Tag tag, BlockNumber number, const Hash& hash);
Bytes body_key(BlockNumber number, const Hash& payload_hash, std::uint32_t place);
Bytes receipt_key(BlockNumber number, std::uint32_t index);
Bytes place_key(const Hash& transaction);
Bytes refused_key(const Hash& transaction);
constexpr std::size_t kRefusedBytes = 20;  // of the hash, in that key
Bytes number_value(BlockNumber number);
// The header, and its number under each hash that clients know it by.
void add_header(kv::WriteBatch& batch, const Hash& hash, const BlockHeader& header);
constexpr std::size_t kNumberedKeySize = 9;   // a tag and a number
BlockNumber number_in(BytesView key);         // of a key that has one

// The last block in the ledger and what is counted up to it.
struct Head {
  BlockNumber number = 0;
  Hash header;
  Hash proposal;                        // genesis: the header hash
  TimeMs time_ms = 0;
  std::uint64_t transaction_count = 0;
  std::uint64_t failed_transaction_count = 0;
  BlockNumber genesis_number = 0;  // Above 0 if the group has imported history.
  bool lacks_state = false;        // The ledger has only the header of such a genesis, and must join by snapshot.
  // Not stored: what calls upon the latest state are told, out of its header.
  Hash parent;
  std::int64_t sealer = 0;
  std::optional<Hash> ethereum_hash;
  bool operator==(const Head&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.header), field(3, self.proposal), field(4, self.time_ms);
    field(5, self.transaction_count), field(6, self.failed_transaction_count), field(7, self.genesis_number);
    field(8, self.lacks_state);
  }
};

struct Place {                          // where a transaction ran
  BlockNumber number = 0;
  std::uint32_t index = 0;              // among those that ran
  std::uint32_t place = 0;              // in the payload
  static void fields(auto& self, auto&& field) { field(1, self.number), field(2, self.index), field(3, self.place); }
};

// The values of one row.
void append_sized(Bytes& row, BytesView value);
Result<BytesView> take_sized(BytesView& row);  // the first one away; corrupt when it is cut off
Result<BytesView> sized_at(BytesView row, std::size_t place);

// A transaction as it is stored. The sender stands beside it so that reading does not recover it again.
struct StoredTransaction {
  TransactionKind kind = TransactionKind::web3;
  Address sender;
  Bytes encoded;
  bool operator==(const StoredTransaction&) const = default;
};
Bytes body_value(const Transaction& tx);
Result<StoredTransaction> parse_body(BytesView value);

// 32-byte hashes one after another, as in the payload of a group's proposal. An incomplete last one is left out.
std::vector<Hash> split_hashes(BytesView bytes);

// What the pool knows a native nonce by.
Hash nonce_key_of(Suite suite, std::string_view nonce_text);

}  // namespace hanse::ledger
