// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restores archived blocks to a ledger, newest file first. Entries below first_whole are never served, so they are
// written during verification; first_whole is lowered once the entire file is verified. A ledger that started from a
// snapshot also gains the missing headers, certificates, proposals, transaction locations, hashes and log filters.
#pragma once

#include "node/archive/check.hpp"
#include "node/archive/files.hpp"

namespace hanse::node::archive {

// The tags of the entries that archiving removes.
inline constexpr std::array kArchivedTags{ledger::Tag::body, ledger::Tag::receipt};

// Returns the batch that must be written before any block is restored. It is empty unless a running node has pruned.
Result<kv::WriteBatch> erase_discard_marks(const kv::Snapshot& stored);

// Returns the hash of the newest block that the ledger lacks.
Result<Hash> hash_before_first_whole(const ledger::LedgerView& view);

// Passes the file's blocks up to `last` to `visit`. It first verifies that their headers lead to `last_hash`, so that
// certified blocks from another history never reach the database.
Result<Summary> read_own_blocks(const Origin& origin, const ListedFile& file, BlockNumber last, const Hash& last_hash,
                                const BlockVisitor& visit, const std::stop_token& stop = {});

// Adds the block's transactions and receipts to the batch, and any of its other entries that `stored` lacks.
Result<void> add_restored_block(const kv::Snapshot& stored, Suite suite, const Block& block,
                                const CheckedBlock& checked, kv::WriteBatch& batch);

// After an error, the files already restored stay in the ledger, and the message says so. Errors: not_found (the
// archive has a gap), wrong_genesis, corrupt, io.
Result<Moved> restore_archive(ledger::Ledger& ledger, const Origin& origin, const std::string& folder,
                              const BeforeMove& before_move = {}, const OnProgress& on_progress = {});

}  // namespace hanse::node::archive
