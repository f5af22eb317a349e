// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the database entries of an executed block once: on an idle thread while the sealers still vote, or otherwise
// in the writer.
#pragma once

#include <mutex>
#include <optional>

#include "storage/ledger/run_rows.hpp"

namespace hanse::node {

struct ExecutedProposal;

class RowsInAdvance {
 public:
  // Builds the entries unless they have been built or taken. Any thread may call it.
  void make(const ExecutedProposal& executed);
  // Moves the entries out, and builds them first if necessary. The writer calls it once.
  ledger::RunRows take(const ExecutedProposal& executed);

 private:
  std::mutex mutex_;
  std::optional<ledger::RunRows> rows_;
  bool taken_ = false;
};

}  // namespace hanse::node
