// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Persists the state tries (docs/internals/storage/keys.md). Periodic checkpoints save the nodes, and each block
// records only its changed keys. Applying those keys to the saved tries gives the tries of any block whose state is
// readable: the last block after a crash, or an earlier one for a proof or snapshot.
//
// A large checkpoint is spread over the batches of several blocks. It writes children before their parents and deletes
// nodes last, so the stored nodes always lead to every leaf that has not changed. Meanwhile a stored hash can be stale,
// but only on the path of a changed key, where rebuilding computes it again. Checkpoints bypass the write-ahead log, so
// a crash can also undo their last steps.
#pragma once

#include <stop_token>

#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::ledger {

class LedgerView;

constexpr BlockNumber kProvableBlocks = 1'024;  // Changed keys are kept for at least this many blocks.

struct SavedTries {
  BlockNumber number = 0;
  Hash root;
  BlockNumber first_changes = 0;       // the oldest block whose keys are kept
  std::optional<BlockNumber> partial;  // The block of a later checkpoint that is only partly written.
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.root), field(3, self.first_changes), field(4, self.partial);
  }
};

// Returns a function that reads nodes from a database or snapshot, which must outlive the function.
template <class Rows>
commitment::FindNode stored_nodes(Suite suite, const Rows& rows) {
  return [suite, &rows](BytesView key, const Hash& hash) -> Result<commitment::NodePtr> {
    const auto row = TRY(rows.get(key));
    auto node = row ? commitment::Node::parse(suite, key, *row) : nullptr;
    return node && node->hash == hash ? node : nullptr;
  };
}

// Adds to the usual rules for checkpoints, which depend only on the size of the cache.
struct CheckpointPolicy {
  std::optional<BlockNumber> blocks_max = {};         // A checkpoint starts after this many blocks.
  std::optional<std::size_t> unsaved_bytes_max = {};  // A checkpoint starts once more than this is unsaved.
  // How much the database can take now. A checkpoint then slows down, for as long as the cache has room.
  std::optional<std::size_t> batch_bytes_max = {};
};

// The writer's side.
class TrieRows {
 public:
  explicit TrieRows(std::size_t bytes_max);

  Result<void> restore(const LedgerView& view);  // Rebuilds the tries of the view's last block.
  // Fills the cache from the database. Any thread may call it, while blocks are being added.
  void preload(const LedgerView& view, const std::stop_token& stop) const;

  const std::optional<Hash>& root() const { return root_; }  // none: the ledger has no tries
  std::shared_ptr<const commitment::NodeCache> cache() const { return cache_; }

  // Records a block's trie changes. If the block is being amended, `earlier_keys` are its keys recorded so far.
  void add(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff, BytesView earlier_keys = {});
  // Adds part of the initial state. That state is never rebuilt, so its keys are not recorded.
  void add_to_first(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff);
  void save(kv::WriteBatch& batch, BlockNumber number);  // Adds everything that is unsaved to this one batch.
  // Like save(), but adds only as much as the policy allows for one batch. Returns true once nothing is unsaved.
  bool save_part(kv::WriteBatch& batch, BlockNumber number);
  // Takes the place of restore() and add() where another process writes the blocks. It brings the tries from block
  // `last` to the view's last block, or restores them if there are none yet. The view must have no tries of its own.
  Result<void> follow(kv::WriteBatch& batch, const LedgerView& view, BlockNumber last);
  void set_policy(std::function<CheckpointPolicy()> policy) { policy_ = std::move(policy); }  // Called for each block.
  void written();  // Call this once everything added has been written.

 private:
  struct Checkpoint {
    BlockNumber number = 0;
    Hash root;
    commitment::NodeCache::Version version = 0;
    std::vector<commitment::NodePtr> nodes;
    std::size_t written_count = 0;
  };
  void add_nodes(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff);
  bool is_checkpoint_due(BlockNumber number, const CheckpointPolicy& policy) const;
  void start_checkpoint(BlockNumber number);
  void continue_checkpoint(kv::WriteBatch& batch, std::size_t bytes_max);
  void add_checkpoint_step(kv::WriteBatch& batch, std::size_t bytes_max);
  void put_saved(kv::WriteBatch& batch, const SavedTries& saved);

  const std::shared_ptr<commitment::NodeCache> cache_;  // views share it
  const std::size_t changes_max_;
  const std::size_t step_bytes_min_;  // Each block writes at least this much of a checkpoint.
  const std::size_t urgent_bytes_;    // With more than this unsaved, a checkpoint no longer slows down.
  std::function<CheckpointPolicy()> policy_ = [] { return CheckpointPolicy(); };
  std::optional<Hash> root_;
  std::optional<SavedTries> saved_;
  std::optional<Checkpoint> checkpoint_;                    // The checkpoint in progress.
  std::optional<commitment::NodeCache::Version> finished_;  // The checkpoint that the unwritten batch completes.
  std::size_t unsaved_changes_ = 0;
  bool has_imported_history_ = false;
  bool is_initial_state_ = false;  // add_to_first() has added changes, whose keys are not recorded.
};

// Returns the trie root after a block. Fails with not_supported if the ledger has no tries for that block.
Result<Hash> trie_root_at(const LedgerView& view, BlockNumber number);
// Rebuilds a block's tries from the view alone, so that they stay readable as the chain advances. `state` must be the
// block's state. It takes a few microseconds per key changed between the block and either the last checkpoint or
// the last block, whichever is nearer.
Result<commitment::Trie> rebuilt_tries(const LedgerView& view, BlockNumber number, const state::StateReader& state,
                                       commitment::Threads threads = {});

// A block that was executed on the view's state, and may never be decided.
struct Undecided {
  const state::StateDiff* diff = nullptr;
  commitment::TrieDiffPtr tries;  // null: its group had none yet
};
// Computes the trie changes of `diff` on top of `ancestors` (oldest first). The first block with tries reads all state.
Result<commitment::TrieDiffPtr> commit_after(const LedgerView& view, std::span<const Undecided> ancestors,
                                             const state::StateDiff& diff, commitment::Threads threads = {});

}  // namespace hanse::ledger
