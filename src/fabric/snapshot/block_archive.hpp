// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a peer's old blocks into files, and back. The ledger then serves blocks as if it had joined by
// snapshot, but keeps its key history, private data and validation results, and block 0.
//
// An archive is a directory of files named FIRST-LAST.blocks. Each has the strings of record_files.hpp: for every
// block its encoding, then the SHA-256 of that.
// A file is encrypted if an encryption.ini applies to its path (keys/encryption/node_keys.hpp).
// The ledger keeps the hash and the validation results of every block, and checks the files against them.
#pragma once
#include "base/progress.hpp"
#include "fabric/ledger/view.hpp"

namespace hanse::fabric {

struct MovedBlocks {
  std::uint64_t count = 0;
  std::uint64_t first_block = 0;  // The first block that the ledger serves afterwards.
};

// The next two functions work on a stopped peer. They can be interrupted and called again.

// Archives the blocks below `before`, which must be a block of the ledger. `database` is the ledger's directory.
// Errors: bad_request, corrupt, in_use, io.
Result<MovedBlocks> archive_blocks(const std::string& database, std::uint64_t before, const std::string& archive,
                                   const OnProgress& on_progress = {});

// Restores all archived blocks, the newest file first. Errors: not_found (a file is missing), corrupt, in_use, io.
Result<MovedBlocks> restore_blocks(const std::string& database, const std::string& archive,
                                   const OnProgress& on_progress = {});

// A running peer or orderer uses the functions below (fabric/service/channel_archivers.hpp).

struct BlockSpan {
  std::uint64_t first = 0, last = 0;
  std::uint64_t count() const { return last - first + 1; }
  std::string file_name() const { return fmt::format("{}-{}.blocks", first, last); }
};

struct ArchivedLedger {
  std::function<Result<std::string>(std::uint64_t number)> read_block;
  // Returns true if the bytes are the ledger's block. It also works for a block that has been archived.
  std::function<Result<bool>(std::uint64_t number, const std::string& bytes)> is_own_block;
};
ArchivedLedger archived_ledger(const ViewPtr& view);

using BlockVisitor = std::function<Result<void>(std::uint64_t number, const std::string& bytes)>;

Result<std::vector<BlockSpan>> list_block_files(const std::string& archive);  // Oldest first; they may overlap.
// Passes each block of the file to `visit`, if set, once the block is verified. Errors: corrupt, io.
Result<void> read_block_file(const ArchivedLedger& ledger, const std::string& path, BlockSpan span,
                             const BlockVisitor& visit = {});
// Writes, syncs and verifies a file. It ends early with the block that brings it to `bytes_max`. Returns its span.
Result<BlockSpan> write_block_file(const ArchivedLedger& ledger, const std::string& path, BlockSpan span,
                                   std::uint64_t bytes_max, const OnProgress& on_progress = {});

// Adds the entry that makes a peer serve the blocks from `number` on.
Result<void> put_first_block(const LedgerView& view, std::uint64_t number, kv::WriteBatch& batch);

}  // namespace hanse::fabric
