// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves old blocks out of a ledger. A file is written under a name that nothing reads, synced, read back and checked,
// and then named. Only after that does first_whole rise above its blocks, and only after that are rows erased. So at
// each moment every block is whole in the ledger or in a checked file, and a second run finishes what the first began.
#pragma once

#include "node/archive/check.hpp"
#include "node/archive/moved.hpp"

namespace hanse::node::archive {

struct MakeRequest {
  std::string folder;                    // is made where it is missing
  BlockNumber below = 0;                 // the first block that stays
  std::uint64_t file_bytes = 64u << 20;  // a file ends with the block that brings its blocks to this size
  std::string keys_file = {};            // of an encrypted node: the folder gets a copy, and its files are encrypted
};

// How many of its last blocks a ledger must keep for a restart, and for a node that joins by snapshot.
BlockNumber kept_count_min(const GroupConfig& config);

// Erases nothing. Errors: bad_request (blocks that must stay, a gap in the folder), wrong_genesis, in_use, corrupt, io.
Result<Moved> write_archive(ledger::Ledger& ledger, const Origin& origin, const MakeRequest& request,
                            const BeforeMove& before_move = {});

// Erases the transactions and receipts below `first_whole` from a closed store, and frees their disk space.
Result<void> erase_archived(const std::string& data_folder, BlockNumber first_whole);

}  // namespace hanse::node::archive
