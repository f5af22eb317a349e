// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Traces single transactions. Each needs its predecessors in the block to be executed first, so the last few runs are
// kept and continued. An indexer that traces a block's transactions in order then executes each once per thread.
#pragma once

#include <chrono>
#include <list>
#include <mutex>

#include "node/queries/state_point.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::node {

// Any thread may call it.
class TransactionTraces {
 public:
  TransactionTraces();
  ~TransactionTraces();

  // The options must not name a script. Errors: not_found, and those of a trace.
  Result<std::string> trace(const ViewPtr& view, const port::TraceTransaction& request);
  void expire();  // Releases idle runs, because their views keep the database from dropping overwritten entries.

 private:
  struct Run;
  Result<std::unique_ptr<Run>> take_or_start(const ViewPtr& view, const ledger::Place& place);

  std::mutex mutex_;
  std::list<std::unique_ptr<Run>> runs_;  // the most recently used first
};

}  // namespace hanse::node
