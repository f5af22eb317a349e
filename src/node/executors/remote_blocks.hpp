// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the blocks of one group with the help of executors, on its execution strand. It decides whether a block is
// worth sending, and keeps what earlier blocks taught about that. The result is always that of serial order.
#pragma once

#include "node/executors/executors.hpp"

namespace hanse::node::executors {

class RemoteBlocks {
 public:
  // Once `stopping` is true, a block that waits for executors soon ends in an Error.
  RemoteBlocks(Executors& executors, const std::atomic<bool>& stopping) : executors_(executors), stopping_(stopping) {}

  // As executor::execute_block. `parent` is the state after the block `context.parent_header`.
  Result<executor::ExecutedBlock> execute(const executor::BlockContext& context,
                                          std::span<const Transaction* const> transactions,
                                          const state::StateReader& parent, executor::ParallelExecution& parallel);

 private:
  std::size_t threads_for(BlockNumber number, std::span<const Transaction* const> transactions,
                          const executor::ParallelExecution& parallel) const;
  void learn(BlockNumber number, bool mostly_waited);

  Executors& executors_;
  const std::atomic<bool>& stopping_;
  double ns_per_gas_ = 0;  // of the slowest part of the latest round
  BlockNumber again_at_ = 0;
  int blocks_that_waited_ = 0;
};

}  // namespace hanse::node::executors
