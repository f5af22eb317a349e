// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a stopped peer's old blocks into files, and back. The ledger then serves blocks as if it had joined by
// snapshot, but keeps its key history, private data and validation results, and block 0.
//
// An archive is a directory of files named FIRST-LAST.blocks. Each has the strings of record_files.hpp: for every
// block its encoding, then the SHA-256 of that.
// A file is encrypted if an encryption.ini applies to its path (keys/encryption/node_keys.hpp).
// The ledger keeps the hash and the validation results of every block, and checks the files against them.
// Both functions can be interrupted and called again.
#pragma once
#include "base/progress.hpp"
#include "fabric/ledger/view.hpp"

namespace hanse::fabric {

struct MovedBlocks {
  std::uint64_t count = 0;
  std::uint64_t first_block = 0;  // The first block that the ledger serves afterwards.
};

// Archives the blocks below `before`, which must be a block of the ledger. `database` is the ledger's directory.
// Errors: bad_request, corrupt, in_use, io.
Result<MovedBlocks> archive_blocks(const std::string& database, std::uint64_t before, const std::string& archive,
                                   const OnProgress& on_progress = {});

// Restores all archived blocks, the newest file first. Errors: not_found (a file is missing), corrupt, in_use, io.
Result<MovedBlocks> restore_blocks(const std::string& database, const std::string& archive,
                                   const OnProgress& on_progress = {});

}  // namespace hanse::fabric
