// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The only writer of a channel's database at a peer. On its own strand, it validates and commits blocks and stores
// private data until its block arrives. It publishes a block only once the block is durable.
#pragma once
#include <atomic>
#include <deque>
#include <variant>

#include "fabric/ledger/writer.hpp"
#include "fabric/validator/validate_block.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::fabric {

using OutcomePtr = std::shared_ptr<const BlockOutcome>;  // All subscribers of the channel share ownership.

// These callbacks run on the committer's strand.
struct CommitterRoutes {
  std::function<void(ChannelState, std::vector<OutcomePtr>)> published;
  // Requests missing private data. The block waits up to two seconds for a Fetched job.
  std::function<void(std::vector<PrivateRef>)> fetch;
  std::function<void(const Error&)> rejected;  // Reports an invalid block. Later queued blocks are dropped.
  std::function<void(std::string)> failing;    // Reports a database error, or "" after recovery.
};

class Committer {
 public:
  using PrivateWrites = std::vector<std::pair<PrivateRef, KeyWrite>>;

  struct NextBlock {
    Block block;
    bool is_trusted = false;  // True for the local orderer's blocks, whose signatures need no check.
    // Set for a block from another peer's ledger. It is rejected unless this peer reaches the result that its metadata
    // records, and it waits for no further private data.
    std::optional<PrivateWrites> imported = {};
  };
  struct Transient {
    std::vector<PrivateValue> values;
    std::move_only_function<void(Result<void>)> done;
  };
  struct Fetched {
    std::vector<PrivateValue> values;
  };
  struct Reconciled {
    PrivateWrites writes;
  };
  struct WantedIndexes {
    std::vector<Index> indexes;
  };
  // Publishes the state after this block before it commits the next one, if that is pushed later than this job.
  struct PublishAfter {
    std::uint64_t number = 0;
  };
  // Entries that archive or restore old blocks. `done` is called after the resulting state has been published.
  struct OldBlocks {
    kv::WriteBatch rows;
    std::move_only_function<void(Result<void>)> done;
  };
  using Job = std::variant<NextBlock, Transient, Fetched, Reconciled, WantedIndexes, PublishAfter, OldBlocks>;

  // Returns the state of the ledger. Writes `genesis` first if the database is empty. Errors: corrupt, io, bad_config,
  // not_found (the database is empty and `genesis` is null).
  static Result<ChannelState> open(const std::shared_ptr<kv::KvStore>& store, const Block* genesis,
                                   const std::string& own_msp_id, bool follows_couchdb);

  Committer(ChannelState state, std::string own_msp_id, bool follows_couchdb, SignatureCache& cache,
            node::Runtime& runtime, CommitterRoutes routes);
  ~Committer() { stop(); }
  void stop();                        // Stops the strand. Queued blocks may remain uncommitted.
  void halt() { is_halted_ = true; }  // Thread-safe. Drops all further blocks, but keeps serving other jobs.

  // Thread-safe. The queue has no limit, so callers must bound the jobs that they have in progress.
  void push(Job job) { jobs_.push_answer(std::move(job)); }

 private:
  std::chrono::milliseconds run_once();
  void handle_jobs(std::vector<Job>& jobs);
  Result<bool> commit_next();  // Returns false while the block waits for private data.
  bool must_publish() const;
  Result<ValidatedBlock> validate(NextBlock& next, std::unique_ptr<BlockChecks> checks);
  void start_next_checks();
  void drop_blocks();
  Result<void> build_indexes();
  std::vector<PrivateRef> missing_private_data() const;
  Result<void> write(LedgerWriter writer);
  Result<void> write_old_blocks(const kv::WriteBatch& rows);
  Result<void> refresh();  // Reloads the parts of state_ that a write has made stale.
  Result<void> publish();

  ChannelState state_;
  const std::string own_msp_id_;
  const bool follows_couchdb_;
  SignatureCache& cache_;
  node::Runtime& runtime_;
  const CommitterRoutes routes_;
  std::deque<NextBlock> blocks_;
  std::unique_ptr<BlockChecks> next_checks_;  // If set, it reads the envelopes of the first block in `blocks_`.
  std::optional<ValidatedBlock> validated_;
  std::optional<PrivateWrites> imported_;  // Belongs to `validated_`.
  TimeMs waits_until_ms_ = 0, swept_at_ms_ = 0;
  std::vector<Index> unbuilt_;
  std::vector<OutcomePtr> unpublished_;
  std::set<std::uint64_t> publish_after_;
  bool is_unsynced_ = false, is_failing_ = false;
  bool has_old_view_ = false, has_old_indexes_ = false, has_old_definitions_ = false;
  std::atomic<bool> is_stopping_ = false, is_halted_ = false;
  node::StrandQueue<Job> jobs_{0};
};

}  // namespace hanse::fabric
