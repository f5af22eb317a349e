// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs one round of a block's partitions, on executors and locally. The node dispatches jobs, runs its own share, then
// waits. It also runs any partition that fails or is late, and uses the first result. Expected gas can be wrong, so an
// executor is penalised as late only if the node finishes first.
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
  double& ns_per_gas;  // Measured on the previous round's slowest partition, possibly in an earlier block.
  std::uint64_t run_us = 0, wait_us = 0;  // Totals over the accepted results of executors.
};

// Implements executor::RunRound. It fails only on a local error, or if the block is obsolete.
Result<std::vector<executor::PartResult>> run_round(BlockInRounds& block, std::span<const executor::Part* const> parts,
                                                    executor::SharedBudget* shared);

}  // namespace hanse::node::executors
