// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The writer strand of a group: the only one that writes to its store. It merges whatever waits into one batch, and a
// sync makes all durable that was written before it. Blocks become visible to readers between the two
// (docs/internals/storage/durability.md §4: they are decided, a quorum has them on disk), and where nothing waits for
// them they share the next sync. A write that fails is tried again, the same batch, until it succeeds: nothing is lost,
// and what depends on it waits.
//
// The writer syncs small batches itself, which is quickest. After a large one, or while others wait to be written,
// another strand does it, and the writer goes on. With a standby, durable means that it has the rows too.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <variant>

#include "base/log.hpp"
#include "node/group/execution.hpp"
#include "node/runtime/lifetime_guard.hpp"
#include "storage/ledger/ledger.hpp"

namespace hanse::node {

struct WriteRecord {                 // a Persist
  std::uint64_t ticket = 0;
  ledger::LogRecord record;          // without the payload of its proposal
  std::optional<Proposal> proposal;  // that stands in the record
  std::vector<Body> bodies;          // all of the proposal's, where the record needs them
};
struct WriteBlock {                  // an Append
  std::uint64_t ticket = 0;          // 0: nothing waits for its sync
  ExecutedPtr executed;
  Certificate certificate;
};
struct WriteHeaderSignatures {       // not synced by itself
  BlockNumber number = 0;
  std::vector<IndexedSignature> signatures;
};
struct WriteLogSection {  // the same
  kv::WriteBatch rows;
};
struct WriteOldBlocks {  // Archives or restores blocks; see GroupHost::write_old_blocks().
  kv::WriteBatch rows;
  std::optional<BlockNumber> first_whole;
  std::function<void()> on_written;
};
using WriteJob = std::variant<WriteRecord, WriteBlock, WriteHeaderSignatures, WriteLogSection, WriteOldBlocks>;

// The rows of a decided block.
void add_block(ledger::Ledger& ledger, kv::WriteBatch& batch, const ExecutedProposal& executed,
               const Certificate& certificate);

struct WriterCallbacks {                                                // on the writer's strands
  std::function<void(std::span<const ExecutedPtr>)> published;          // visible through Ledger::view() now
  std::function<void(std::uint64_t ticket, BlockNumber appended)> durable;   // the highest of each; 0: none new
  std::function<void(const std::optional<Error>& error)> failing;            // none: writes succeed again
};

class Writer {
 public:
  Writer(ledger::Ledger& ledger, Runtime& runtime, WriterCallbacks callbacks, Log log);
  ~Writer();   // writes what waits (gives up on a disk that refuses) and syncs

  void write(WriteJob job);
  std::size_t size() const { return jobs_.size(); }

 private:
  struct Batch {
    kv::WriteBatch rows;
    std::vector<ExecutedPtr> blocks;
    std::uint64_t ticket = 0;
    bool sync = false;               // somebody waits for it
    std::optional<BlockNumber> first_whole;
    std::vector<std::function<void()>> on_written;
  };
  struct Unsynced {                  // what the next sync makes durable
    std::uint64_t ticket = 0;
    BlockNumber appended = 0;
    std::size_t block_count = 0;
    bool at_once = false;
    void add(const Unsynced& more);
    bool is_waited_for() const { return ticket != 0 || block_count > 0; }
  };
  std::chrono::milliseconds turn();
  Batch batch_of(const std::vector<WriteJob>& jobs);
  void add(const WriteRecord& job, Batch& batch);
  void add(const WriteBlock& job, Batch& batch);
  void add(const WriteHeaderSignatures& job, Batch& batch);
  void add(const WriteLogSection& job, Batch& batch);
  void add(const WriteOldBlocks& job, Batch& batch);
  Unsynced note_written(const Batch& batch);                // with what was written before it
  bool sync(std::unique_lock<std::mutex> one);              // either strand; false: it still has to be done
  bool write_rows(const kv::WriteBatch& rows, bool sync);   // false: the disk refuses

  ledger::Ledger& ledger_;
  WriterCallbacks callbacks_;
  // Shared with what waits for a standby, which may answer after the writer has gone.
  const std::shared_ptr<LifetimeGuard<WriterCallbacks>> guard_ = std::make_shared<LifetimeGuard<WriterCallbacks>>();
  Log log_;
  std::optional<Batch> batch_;       // in hand
  std::mutex syncing_;               // one at a time, so that `durable` rises
  std::mutex mutex_;                 // the two below
  Unsynced unsynced_;
  bool failing_ = false;
  std::unique_ptr<Strand> syncs_;
  StrandQueue<WriteJob> jobs_;
};

}  // namespace hanse::node
