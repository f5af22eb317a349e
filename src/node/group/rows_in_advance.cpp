// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/rows_in_advance.hpp"

#include "node/group/execution.hpp"

namespace hanse::node {
namespace {

ledger::RunRows rows_of(const ExecutedProposal& executed) {
  const auto transactions = plain(executed.bodies);
  const executor::ExecutedBlock& block = executed.block;
  return ledger::rows_of(
      {block.header.number, executed.config->suite, transactions, block.run, block.receipts, *block.diff});
}

}  // namespace

void RowsInAdvance::make(const ExecutedProposal& executed) {
  const std::lock_guard lock(mutex_);
  if (!rows_ && !taken_) rows_ = rows_of(executed);
}

ledger::RunRows RowsInAdvance::take(const ExecutedProposal& executed) {
  const std::lock_guard lock(mutex_);
  taken_ = true;
  return rows_ ? *std::exchange(rows_, {}) : rows_of(executed);
}

}  // namespace hanse::node
