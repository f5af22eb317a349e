// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The execution strand of a group: runs proposals one after the other, each on the state of its parent, which is the
// ledger's view with the diffs of undecided ancestors on top. Jobs are values in, executed proposals out.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <memory>

#include "base/log.hpp"
#include "computing/executor/execute_block.hpp"
#include "node/group/body_store.hpp"
#include "node/group/rows_in_advance.hpp"
#include "node/runtime/strand_queue.hpp"
#include "protocol/scheduling.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

class Executors;
namespace executors {
class RemoteBlocks;
}

// A proposal that was executed here: everything that the ledger keeps of it. Shared by the group thread, its children
// in execution, the writer and those who wait for a receipt.
struct ExecutedProposal {
  Proposal proposal;
  Hash hash;
  std::shared_ptr<const GroupConfig> config;   // of its epoch
  std::vector<Body> bodies;                    // of the payload, in order
  executor::ExecutedBlock block;
  std::shared_ptr<RowsInAdvance> rows = std::make_shared<RowsInAdvance>();
};
using ExecutedPtr = std::shared_ptr<const ExecutedProposal>;

struct ExecutionJob {
  Proposal proposal;
  Hash hash;
  std::shared_ptr<const GroupConfig> config;
  std::vector<Body> bodies;
  std::vector<ExecutedPtr> ancestors;                    // undecided ones: parent, grandparent, … down to the view
  std::shared_ptr<const ledger::LedgerView> view;
  std::shared_ptr<const std::atomic<bool>> discarded;    // shared with the group thread, which may give it up meanwhile
};

// What scheduling has to know of it.
ExecutionSummary summary_of(const ExecutedProposal& executed);

// Executes the job on the caller's thread. Errors: those of reading the ledger.
Result<ExecutedProposal> execute_serially(ExecutionJob job);

class Execution {
 public:
  // `done` is called on the execution strand, once for each job that was not discarded. `executors` outlive this.
  Execution(Runtime& runtime, std::function<void(ExecutedPtr)> done, Log log, Executors* executors = nullptr);
  ~Execution();   // waits for the job that runs; those that wait are dropped

  void start(ExecutionJob job);
  std::size_t size() const { return jobs_.size(); }
  // Returns the critical path of all executions so far (node/runtime/serial_time.hpp). Any thread may call it.
  std::chrono::nanoseconds serial_total() const { return std::chrono::nanoseconds(serial_ns_); }

 private:
  std::chrono::milliseconds turn();
  bool execute(ExecutionJob& job);   // false: this node's own trouble, to be tried again

  std::function<void(ExecutedPtr)> done_;
  Log log_;
  executor::ParallelExecution parallel_;
  std::unique_ptr<executors::RemoteBlocks> remote_;  // null: the process has no executors
  std::unique_ptr<Jobs> rows_jobs_;
  std::deque<ExecutionJob> in_hand_;
  std::atomic<bool> stopping_{false};
  std::atomic<std::int64_t> serial_ns_{0};
  StrandQueue<ExecutionJob> jobs_;
};

}  // namespace hanse::node
