// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves old blocks out of a ledger. Each file is written under a temporary name, synced, read back, verified and
// renamed. Only then does first_whole advance past its blocks, and only after that are entries deleted. Every block is
// therefore always complete in the ledger or in a verified file, and a second run finishes an interrupted one.
#pragma once

#include "node/archive/check.hpp"
#include "node/archive/files.hpp"
#include "storage/kv/erase_ranges.hpp"

namespace hanse::node::archive {

struct MakeRequest {
  std::string folder;                    // Created if it is missing.
  BlockNumber below = 0;                 // the first block that stays
  std::uint64_t file_bytes = 64u << 20;  // a file ends with the block that brings its blocks to this size
  std::string keys_file = {};            // If set, it is copied to the archive, whose files are encrypted.
  std::stop_token stop = {};
};

Result<Block> read_block(const ledger::LedgerView& view, BlockNumber number);

// Writes or finds the file with the view's first complete block, and verifies it. Returns the last block below
// `request.below` that the file covers. The caller must hold lock_directory(). Errors: wrong_genesis, corrupt, io.
Result<BlockNumber> archive_next_file(const ledger::LedgerView& view, const Origin& origin, const MakeRequest& request);

// Returns how many recent blocks a ledger must keep for a restart and for nodes that join by snapshot.
BlockNumber kept_count_min(const GroupConfig& config);

// Writes the files and advances first_whole, but deletes nothing. Errors: bad_request (the blocks must be kept, or the
// archive has a gap), wrong_genesis, in_use, corrupt, io.
Result<Moved> write_archive(ledger::Ledger& ledger, const Origin& origin, const MakeRequest& request,
                            const BeforeMove& before_move = {}, const OnProgress& on_progress = {});

// Returns the keys of the transactions and receipts below `first_whole`.
std::vector<kv::KeyRange> archived_ranges(BlockNumber first_whole);
// Erases the transactions and receipts below `first_whole` from a closed store, and frees their disk space.
Result<void> erase_archived(const std::string& data_folder, BlockNumber first_whole);

}  // namespace hanse::node::archive
