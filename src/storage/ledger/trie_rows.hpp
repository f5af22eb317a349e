// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state's tries in the store (docs/STORAGE.md §1). Their nodes are saved now and then, all together; each block in
// between leaves only the keys that it changed. Folding those keys into the saved tries gives the tries of any block
// whose state can be read: of the last one after a crash, and of an earlier one for a proof or a snapshot.
#pragma once

#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::ledger {

class LedgerView;

constexpr BlockNumber kProvableBlocks = 1'024;  // so far back the changed keys are kept at least

struct SavedTries {
  BlockNumber number = 0;
  Hash root;
  BlockNumber first_changes = 0;  // the oldest block whose keys are kept
  static void fields(auto& self, auto&& field) {
    field(1, self.number), field(2, self.root), field(3, self.first_changes);
  }
};

// Nodes by their rows in a store or in a snapshot of one, which outlives the answer.
template <class Rows>
commitment::FindNode stored_nodes(Suite suite, const Rows& rows) {
  return [suite, &rows](BytesView key, const Hash& hash) -> Result<commitment::NodePtr> {
    const auto row = rows.get(key);
    if (!row) return pass(row);
    auto node = *row ? commitment::Node::parse(suite, key, **row) : nullptr;
    return node && node->hash == hash ? node : nullptr;
  };
}

// The writer's side.
class TrieRows {
 public:
  explicit TrieRows(std::size_t bytes_max)
      : cache_(std::make_shared<commitment::NodeCache>(bytes_max)), changes_max_(bytes_max / kBytesForAChange) {}

  Result<void> restore(const LedgerView& view);  // of its last block

  const std::optional<Hash>& root() const { return root_; }  // none: the ledger has no tries
  std::shared_ptr<const commitment::NodeCache> cache() const { return cache_; }

  // `earlier_keys`: of a block that is amended, the value of its row so far.
  void add(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff, BytesView earlier_keys = {});
  // A piece of the first state, which nobody will rebuild: its keys are not kept.
  void add_to_first(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff);
  void save(kv::WriteBatch& batch, BlockNumber number);  // if anything is unsaved
  void save_every(BlockNumber blocks) { blocks_max_ = blocks; }
  void written() { cache_->trim(); }  // all that was added

 private:
  // The work of a restart is bounded with the memory: at the usual budget to half a million changes.
  static constexpr std::size_t kBytesForAChange = 64, kChangesForABlock = 64;

  const std::shared_ptr<commitment::NodeCache> cache_;  // views share it
  const std::size_t changes_max_;
  std::optional<BlockNumber> blocks_max_;
  std::optional<Hash> root_;
  std::optional<SavedTries> saved_;
  std::size_t unsaved_changes_ = 0;
};

// The root of the tries after that block. Errors: not_supported where there are none, or none so far back.
Result<Hash> trie_root_at(const LedgerView& view, BlockNumber number);
// These tries, from the rows of the view alone, so that they stay readable while the chain goes on. `state` is that of
// the block. It takes some microseconds for each key that changed between it and the last save.
Result<commitment::Trie> rebuilt_tries(const LedgerView& view, BlockNumber number, const state::StateReader& state);

// A block that was executed on the view's state, and may never be decided.
struct Undecided {
  const state::StateDiff* diff = nullptr;
  commitment::TrieDiffPtr tries;  // null: its group had none yet
};
// What `diff` changes in the tries, after `ancestors`, oldest first. The first block with tries reads the whole state.
Result<commitment::TrieDiffPtr> commit_after(const LedgerView& view, std::span<const Undecided> ancestors,
                                             const state::StateDiff& diff);

}  // namespace hanse::ledger
