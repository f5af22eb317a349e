// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The one writer of a channel's store at a peer, on a strand of its own. It judges blocks and commits them, and keeps
// private data that waits for its block. Nothing is told before it is durable.
#pragma once
#include <atomic>
#include <deque>
#include <variant>

#include "fabric/ledger/writer.hpp"
#include "fabric/validator/validate_block.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::fabric {

using OutcomePtr = std::shared_ptr<const BlockOutcome>;  // shared by all who follow the channel

// Each is called on the strand.
struct CommitterRoutes {
  std::function<void(ChannelState, std::vector<OutcomePtr>)> published;
  std::function<void(std::vector<PrivateRef>)> fetch;  // the next block waits a moment for a Fetched
  std::function<void(const Error&)> rejected;           // a block; those behind it are dropped
  std::function<void(std::string)> failing;            // the store; empty: it works again
};

class Committer {
 public:
  struct NextBlock {
    Block block;
    bool is_trusted = false;  // from this process's own orderer
  };
  struct Transient {
    std::vector<PrivateValue> values;
    std::move_only_function<void(Result<void>)> done;
  };
  struct Fetched {
    std::vector<PrivateValue> values;
  };
  struct Reconciled {
    std::vector<std::pair<PrivateRef, KeyWrite>> writes;
  };
  struct WantedIndexes {
    std::vector<Index> indexes;
  };
  using Job = std::variant<NextBlock, Transient, Fetched, Reconciled, WantedIndexes>;

  // The ledger in that store. An empty store takes `genesis`. Errors: corrupt, io, bad_config.
  static Result<ChannelState> open(const std::shared_ptr<kv::KvStore>& store, const Block* genesis,
                                   const std::string& own_msp_id);

  Committer(ChannelState state, std::string own_msp_id, SignatureCache& cache, node::Runtime& runtime,
            CommitterRoutes routes);
  ~Committer() { stop(); }
  void stop();  // what has arrived may be left uncommitted

  void push(Job job) { jobs_.push_answer(std::move(job)); }  // any thread; who pushes bounds what is under way

 private:
  std::chrono::milliseconds run_once();
  void handle_jobs(std::vector<Job>& jobs);
  Result<bool> commit_next();  // false: it waits for private data
  Result<void> build_indexes();
  std::vector<PrivateRef> missing_private_data() const;
  Result<void> write(LedgerWriter writer);
  Result<void> refresh();  // the state, after a write
  Result<void> publish();

  ChannelState state_;
  const std::string own_msp_id_;
  SignatureCache& cache_;
  node::Runtime& runtime_;
  const CommitterRoutes routes_;
  std::deque<NextBlock> blocks_;
  std::optional<ValidatedBlock> validated_;
  TimeMs waits_until_ms_ = 0, swept_at_ms_ = 0;
  std::vector<Index> unbuilt_;
  std::vector<OutcomePtr> unpublished_;
  bool is_unsynced_ = false, is_failing_ = false;
  bool has_old_view_ = false, has_old_indexes_ = false, has_old_definitions_ = false;
  std::atomic<bool> is_stopping_ = false;
  node::StrandQueue<Job> jobs_{0};
};

}  // namespace hanse::fabric
