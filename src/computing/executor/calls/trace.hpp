// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A decided block run again, to see what its transactions did.
#pragma once

#include "computing/executor/calls/call.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/tracing/tracers.hpp"

namespace hanse::executor {

class Rerun {
 public:
  // The context of the block that is run again, and its parent's state; both outlive this.
  Rerun(const BlockContext& context, const state::StateReader& parent);

  // The next of the transactions that ran, in order. The receipt is that of the block, but for its place there. What
  // the transaction does is told to `tracer`, if there is one.
  Result<Receipt> run(const Transaction& tx, vm::Tracer* tracer = nullptr);
  Result<state::StateDiff> diff() { return workspace_.journal.diff(); }  // what they changed so far
  void forget_tracer() { workspace_.evm.trace(nullptr); }                // Call it if the run outlives its last tracer.
  std::size_t transaction_count() const { return transaction_count_; }
  std::size_t log_count() const { return log_count_; }

 private:
  std::size_t transaction_count_ = 0, log_count_ = 0;
  const GroupConfig& config_;
  Workspace workspace_;
};

// What a client wants to see: some of the transactions that ran in a block, in order, or a call. All that it points to
// outlives it.
struct TraceJob {
  const BlockContext& context;
  const port::TraceOptions& options;
  Hash block = {};
  std::span<const Transaction> ran = {};
  std::optional<std::size_t> index = {};  // of the one that is shown; none: all of them, in a list
  const CallRequest* call = nullptr;      // instead of transactions
  Rerun* resumed = nullptr;               // With `index`: a run of this block that has not passed it. It continues.
};
// JSON of the tracer. `state`: that of the parent; of a call, where it runs.
Result<std::string> run(const TraceJob& job, const state::StateReader& state, tracing::TraceBudget& budget);

// What a call touches, as an access list; with the list it costs `gas_used`.
struct AccessListResult {
  std::vector<AccessListEntry> list;
  std::uint64_t gas_used = 0;
  std::string error;  // why the call fails, if it does
};
Result<AccessListResult> create_access_list(const BlockContext& context, CallRequest request,
                                            const state::StateReader& state, tracing::TraceBudget& budget);

}  // namespace hanse::executor
