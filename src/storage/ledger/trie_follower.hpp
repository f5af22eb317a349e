// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the state tries of a database whose blocks another process writes, as a standby must. The follower applies the
// keys that the blocks changed, several blocks at a time, and writes its own checkpoints. The database is therefore
// always one that a ledger can open, and a ledger that is given the follower's tries has nothing to rebuild.
//
// The database must start as a complete copy, or without tries. From its first checkpoint on, the other process must
// not write any entry for which is_checkpoint_row() is true. Use a follower from one thread at a time.
#pragma once

#include "storage/ledger/ledger_view.hpp"
#include "storage/ledger/trie_rows.hpp"

namespace hanse::ledger {

// Returns true for a write that belongs to a checkpoint. That includes deleting the changed keys of old blocks.
bool is_checkpoint_row(BytesView key, bool is_erased);
bool is_checkpoint_record(BytesView key);  // True for the one entry that every database with tries has.

class TrieFollower {
 public:
  using Write = std::function<Result<void>(const kv::WriteBatch& batch)>;

  // `store` is shared with the thread that writes the blocks, which may do so at any time.
  TrieFollower(std::shared_ptr<const kv::KvStore> store, std::size_t cache_bytes);

  // Brings the tries up to the last stored block. The first call takes as long as a restart after a crash. After an
  // error, the follower must be discarded. Errors: io, corrupt, not_found, and those of `write`.
  Result<void> advance(const Write& write);
  std::unique_ptr<TrieRows> release() { return std::move(tries_); }  // For Ledger::open(). It ends the follower.

 private:
  Result<std::unique_ptr<LedgerView>> view_if_changed();  // Returns null if there is nothing to do.

  const std::shared_ptr<const kv::KvStore> store_;
  std::unique_ptr<TrieRows> tries_;
  const std::shared_ptr<GroupConfig> config_ = std::make_shared<GroupConfig>();  // Shared with the views.
  BlockNumber number_ = -1;                                                      // The block whose tries these are.
};

}  // namespace hanse::ledger
