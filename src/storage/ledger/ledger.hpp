// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger of one group over its store: blocks, receipts, the latest state, configurations by block number, and the
// consensus log. Everything of a block goes into one batch together with the erasure of its consensus records, so that
// a crash leaves all of it or nothing (docs/internals/storage/durability.md §3).
//
// One writer thread adds to a batch, writes it, then publishes: readers on any thread take view(), the ledger as of the
// block published last. A batch that failed is written again as it is; nothing is added twice.
#pragma once

#include <mutex>
#include <thread>

#include "storage/ledger/block_times.hpp"
#include "storage/ledger/consensus_log.hpp"
#include "storage/ledger/genesis_block.hpp"
#include "storage/ledger/history_limit.hpp"
#include "storage/ledger/ledger_view.hpp"
#include "storage/ledger/proposed_rows.hpp"
#include "storage/ledger/run_rows.hpp"
#include "storage/ledger/state_history.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {

// A decided and executed block, borrowed from those who made it.
struct BlockRows {
  const BlockHeader& header;
  const Hash& header_hash;
  const Proposal& proposal;
  const Hash& proposal_hash;
  const Certificate& certificate;
  std::span<const Transaction* const> transactions;   // of the payload, in order
  std::span<const std::uint32_t> run;                 // places of those that ran, in order
  std::span<const Receipt> receipts;                  // one for each of `run`
  const state::StateDiff& diff;
  const std::optional<GroupConfig>& next_config;      // set: number + 1 begins an epoch
  commitment::TrieDiffPtr tries = {};                 // with Feature::state_trie
};

class Ledger {
 public:
  // Writes the genesis block into an empty store; after imported history, such a ledger lacks its state (see Head).
  // The state can be asked for within `history`, as far as it was kept.
  // `latest_bytes_max`: of memory, for rows of the latest state; `trie_bytes_max`: for nodes of its tries.
  // `now_ms`: by the wall clock; 0: nobody asks when the ledger was begun. Errors: wrong_genesis (names the first
  // difference), corrupt, io. `warm_tries` are those that a TrieFollower kept for this store; they spare the rebuild.
  static Result<std::unique_ptr<Ledger>> open(std::unique_ptr<kv::KvStore> store, const Genesis& genesis,
                                              HistoryLimit history = {}, std::size_t latest_bytes_max = 16u << 20,
                                              TimeMs now_ms = 0, std::size_t trie_bytes_max = 32u << 20,
                                              std::unique_ptr<TrieRows> warm_tries = {});

  std::shared_ptr<const LedgerView> view() const;     // any thread
  std::optional<Error> broken() const { return store_->broken(); }   // any thread; see kv/kv_store.hpp
  std::vector<kv::DamagedFile> damaged_files() const { return store_->damaged_files(); }  // any thread
  std::optional<Error> away() const { return store_->away(); }                            // any thread
  kv::StoreMemory memory() const { return store_->memory(); }        // the same
  std::optional<kv::DiskRoom> disk_room() const { return store_->disk_room(); }  // the same
  std::size_t latest_bytes() const { return latest_->bytes(); }      // the same
  std::size_t trie_bytes() const { return tries_.cache()->bytes(); }            // the same
  std::unique_ptr<kv::Snapshot> written() const { return store_->snapshot(); }  // the same; with what is not published
  Result<void> copy_to(const std::string& folder) const { return store_->copy_to(folder); }  // the same

  // The writer's.
  void set_checkpoint_policy(std::function<CheckpointPolicy()> policy) { tries_.set_policy(std::move(policy)); }
  void preload_tries();  // Starts a thread that fills the trie cache from the database.
  void add(kv::WriteBatch& batch, const BlockRows& block, RunRows of_run);  // block.header.number = last added + 1
  void add(kv::WriteBatch& batch, const BlockRows& block);                  // makes the rows of the run itself
  TimeMs begun_ms() const { return begun_ms_; }                             // 0: unknown
  void set_first_whole(BlockNumber number) { first_whole_ = number; }       // The value of a written Tag::first_whole.
  ConsensusLog& log() { return log_; }
  ProposedRows& proposed() { return proposed_; }
  Result<void> write(const kv::WriteBatch& batch, bool sync) { return store_->write(batch, sync); }
  void when_replicated(std::move_only_function<void()> then) { store_->when_replicated(std::move(then)); }
  void settle();  // after the last write; see kv/kv_store.hpp
  // Changes the state after the last block, or the configuration of the next, as if that block had done so, and
  // publishes it. Of development chains: no other node would agree.
  Result<void> amend(const state::StateDiff& diff, const std::optional<GroupConfig>& next_config = {});
  void publish();                                     // view() now shows the blocks added so far: call once written

 private:
  struct History {
    BlockNumber blocks = 0;  // how far back it is kept; 0: not at all
    BlockNumber begin = 0;   // its first block
    std::optional<TrailingPeriod> period = {};  // If set, `begin` advances with it, and alone limits the history.
  };
  static Result<History> open_history(kv::KvStore& store, const LedgerView& view, HistoryLimit limit);
  void advance_history(kv::WriteBatch& batch);

  Ledger(std::unique_ptr<kv::KvStore> store, Head head, std::shared_ptr<const GroupConfig> config, ConsensusLog log,
         ProposedRows proposed, History history, std::size_t latest_bytes_max, TrieRows tries);

  std::shared_ptr<kv::KvStore> store_;                // views share it
  std::shared_ptr<LatestRows> latest_;                // the same
  TrieRows tries_;
  Head head_;                                         // of the last block added
  std::shared_ptr<const GroupConfig> config_;         // of head_.number + 1
  ConsensusLog log_;
  ProposedRows proposed_;
  History history_;
  BlockNumber first_whole_ = 0;
  TimeMs begun_ms_ = 0;
  mutable std::mutex view_mutex_;
  std::shared_ptr<const LedgerView> view_;            // readers share it while the next one is published
  std::jthread preloader_;
};

}  // namespace hanse::ledger
