// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ledger's rows of a block that ran, made by whoever comes first: a thread that has time while others still vote
// for the block, or the writer.
#pragma once

#include <mutex>
#include <optional>

#include "storage/ledger/run_rows.hpp"

namespace hanse::node {

struct ExecutedProposal;

class RowsInAdvance {
 public:
  void make(const ExecutedProposal& executed);             // any thread
  ledger::RunRows take(const ExecutedProposal& executed);  // the writer's, once: afterwards they are its own

 private:
  std::mutex mutex_;
  std::optional<ledger::RunRows> rows_;
  bool taken_ = false;
};

}  // namespace hanse::node
