// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A migration directory: the old chain's configuration, and the ledger that replaying its blocks has built so far.
// Every block is verified and executed before it is stored, and it is stored atomically with the importer's own state,
// so a killed import resumes at a block boundary. An open Migration locks its directory. One thread uses it.
#pragma once

#include <stop_token>

#include "apps/migration/replay/block_source.hpp"
#include "apps/migration/replay/chain_config.hpp"
#include "apps/migration/replay/totals.hpp"
#include "base/progress.hpp"
#include "storage/ledger/history_writer.hpp"

namespace hanse::replay {

// Without finality, the latest blocks of a running chain may still be replaced. The import stays this many blocks
// behind the head, until the chain reaches ImportOptions::last_block. With `follow`, it then waits until a majority of
// the signers has built on that block, or the chain has stopped.
constexpr BlockNumber kConfirmationBlocks = 12;

struct ImportOptions {
  std::optional<BlockNumber> last_block;  // The import ends exactly there, or fails.
  bool follow = false;                    // Waits for the new blocks of a running chain, also while it is unreachable.
  OnProgress on_progress;
  std::stop_token stop;  // Ends the import without an error.
};

struct ImportResult {
  std::uint64_t blocks = 0, transactions = 0;  // Added by this call.
  std::uint64_t unconfirmed_blocks = 0;        // Left out because of kConfirmationBlocks.
  bool was_stopped = false;
};

struct MigrationStatus {
  BlockNumber last_block = 0;
  Hash genesis_hash, last_hash;  // As the old chain computes them.
  Hash history_hash;             // The hash of the last block's native header.
  ImportedBlockInfo header;      // Of the last block.
  Rules rules;                   // Of the last block.
  // The accounts that may seal the next block, in ascending order. Proof of work and proof of stake have none.
  std::vector<Address> validators;
  // How many of them decide: a majority for Clique, and otherwise ceil(2N / 3). It is at least 1.
  std::size_t quorum = 1;
  Totals totals;
};

class Migration {
 public:
  // Creates the directory with block 0, and opens it. It can be repeated. On an existing migration of the same chain it
  // only replaces the configuration, such as after a new fork is scheduled. Errors: bad_config and not_supported, which
  // name the key; wrong_genesis for another chain, or other seal rules for imported blocks; refused if it has other
  // files; in_use. Without `client`, it guesses the client from the file.
  static Result<std::unique_ptr<Migration>> create(const std::string& directory, const std::string& genesis_path,
                                                   std::optional<Client> client = {});
  // Errors: not_found, in_use.
  static Result<std::unique_ptr<Migration>> open(const std::string& directory);
  ~Migration();

  // Verifies, executes and stores the blocks after the last one. The blocks before an error stay imported, and the
  // error names the block. Codes: wrong_genesis (another chain, or a reorganisation), bad_signature (a seal), malformed
  // (a block contradicts its header), execution_failed (the replay gives another result), not_found (the source lacks a
  // block), refused (the directory is beyond last_block), not_supported, and those of the source.
  Result<ImportResult> import(BlockSource& source, const ImportOptions& options = {});

  Result<MigrationStatus> status() const;
  const std::string& directory() const;
  const ChainConfig& config() const;
  // Its view() has the state and the blocks. The stored headers of IBFT and QBFT are those that give the block hash:
  // they lack the committed seals and the round, which differ between the nodes of one chain.
  ledger::HistoryWriter& writer() const;

 private:
  struct Impl;
  explicit Migration(std::unique_ptr<Impl> impl);
  const std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::replay
