// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One round of a block's parts, at executors and here. The node sends first, then runs its own share, then waits. What
// an executor fails to do the node does. It also starts on a part that is late, and the first result counts: expected
// gas can be wrong, so an executor is blamed only when the node overtakes it.
#pragma once

#include "computing/executor/run_parts.hpp"
#include "node/executors/executors.hpp"

namespace hanse::node::executors {

struct BlockInRounds {
  Executors& executors;
  const executor::BlockContext& context;
  std::span<const Transaction* const> transactions;
  const state::StateReader& parent;
  const executor::ParallelExecution& parallel;
  const std::atomic<bool>& stopping;
  double& ns_per_gas;                     // of the slowest part of the round before, in this block or an earlier one
  std::uint64_t run_us = 0, wait_us = 0;  // summed over the results of executors that counted
};

// An executor::RunRound. An Error is this node's own trouble, or says that nobody waits for the block any more.
Result<std::vector<executor::PartResult>> run_round(BlockInRounds& block, std::span<const executor::Part* const> parts,
                                                    executor::SharedBudget* shared);

}  // namespace hanse::node::executors
