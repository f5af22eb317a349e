// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Appends old blocks to a writer one at a time: it checks the link to the parent and the seals, executes the block, and
// compares the result with the header. Its own state is stored with each block. After an error, open it again.
#pragma once

#include "apps/migration/replay/block_executor.hpp"
#include "apps/migration/replay/genesis_file.hpp"
#include "apps/migration/replay/validator_set.hpp"

namespace hanse::replay {

class Replayer {
 public:
  // Writes block 0 if the writer is empty. Otherwise, fails with wrong_genesis if it has another chain.
  static Result<void> write_genesis(const GenesisFile& genesis, ledger::HistoryWriter& writer);
  // Continues after the writer's last block. The references must outlive the result.
  static Result<std::unique_ptr<Replayer>> open(const ChainConfig& config, ledger::HistoryWriter& writer);

  // Adds the block after the last one. Errors are those of Migration::import(), but do not name the block.
  Result<void> add(OldBlock block);
  // Fails with wrong_genesis unless `block`, which has the number of the last block, is that block.
  Result<void> check_is_last(const OldBlock& block) const;
  // Applies the validator contract and the genesis file's transitions, and returns who may seal the next block.
  Result<std::vector<Address>> update_validators();

  const ImportedBlockInfo& last_header() const { return last_; }
  Rules last_rules() const;
  std::size_t validator_count() const { return checkpoint_.validators.validators.size(); }
  const Totals& totals() const { return checkpoint_.totals; }

 private:
  struct Checkpoint {
    Hash genesis_digest;  // Covers what a later genesis file must not change.
    ValidatorSet validators;
    Totals totals;
    static void fields(auto& self, auto&& field) {
      field(1, self.genesis_digest), field(2, self.validators), field(3, self.totals);
    }
  };

  // How a release of the old client executes blocks.
  struct Release {
    Reading reading = Reading::usual;
    bool has_system_calls = true;
  };

  Replayer(const ChainConfig& config, ledger::HistoryWriter& writer)
      : config_(config), writer_(writer), executor_(std::in_place, config, writer) {}
  Result<void> check_last_hash(const Hash& hash) const;
  Rules rules_for(const OldBlock& block, Reading reading) const;
  Result<state::StateDiff> execute(OldBlock& block, Release release);
  Result<state::StateDiff> execute_as_any_release(OldBlock& block);

  const ChainConfig& config_;
  ledger::HistoryWriter& writer_;
  std::optional<BlockExecutor> executor_;  // Always set.
  Release release_;                        // That matched the last block.
  Checkpoint checkpoint_;
  ImportedBlockInfo last_;
};

}  // namespace hanse::replay
