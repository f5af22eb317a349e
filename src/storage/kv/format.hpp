// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The version of the stored form, a row that every store has from its first write on (docs/internals/storage/keys.md).
// It rises when programs of different age could misread each other's rows; they then refuse to start instead.
#pragma once

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

constexpr std::uint32_t kFormatVersion = 4;
constexpr std::uint32_t kPackedFormatVersion = 6;  // the same, from a store's first packed row on (packed_rows.hpp)
// Format 4 while a checkpoint of the state trie is partly written (storage/ledger/trie_rows.hpp).
constexpr std::uint32_t kPartialCheckpointFormatVersion = 7;
// Format 6 in an orderer's database that has imported blocks (fabric/consenter/block_import.hpp).
constexpr std::uint32_t kImportedBlocksFormatVersion = 8;
// Format 7 in the ledger of a group whose genesis follows imported blocks (protocol/ethereum/imported_block.hpp).
constexpr std::uint32_t kImportedHistoryFormatVersion = 9;
constexpr std::uint8_t kFormatTag = 0xff;  // the row's key; it begins only keys that describe one copy of a store

// Rows that are written once each, which a store may keep apart from those that change, by the first byte of their
// keys. What they are is the ledger's business (rows.cpp).
enum class Rows {
  changing,
  rising,     // in the order of their keys; asked for only where they are
  scattered,  // in no order; asked for mostly where they are not
  dated,  // their keys end in a number of eight bytes; the first one is asked for that has the rest and a number above
};
struct RowsOfTag {
  std::uint8_t tag;
  Rows rows;
};
constexpr RowsOfTag kApart[] = {{0x84, Rows::scattered}, {0x85, Rows::rising},    {0x86, Rows::rising},
                                {0x8e, Rows::rising},    {0x8f, Rows::scattered}, {0x90, Rows::dated}};

// The others: those whose keys begin with less are asked for one at a time, from here on in order as well.
constexpr std::uint8_t kFirstOrderedTag = 0x80;
// The first byte of mutable entries that consist mostly of hashes. They may be stored separately and uncompressed.
constexpr std::uint8_t kHashesTag = 0x96;

// Writes the row into a new store. Errors: newer_data and older_data (name both versions), corrupt (a row of another
// shape), io.
Result<void> check_format(KvStore& store, const std::string& where);

void put_format(WriteBatch& batch, std::uint32_t version);
Result<void> check_format_row(BytesView row, const std::string& where);  // newer_data, older_data, corrupt

}  // namespace hanse::kv
