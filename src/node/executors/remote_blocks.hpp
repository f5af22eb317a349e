// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes one group's blocks with the help of executors, on the group's execution strand. It uses measurements of
// earlier blocks to decide whether to offload a block. The result always equals that of serial execution.
#pragma once

#include "node/executors/executors.hpp"

namespace hanse::node::executors {

class RemoteBlocks {
 public:
  // Once `stopping` is true, a block that waits for executors soon ends in an Error.
  RemoteBlocks(Executors& executors, const std::atomic<bool>& stopping) : executors_(executors), stopping_(stopping) {}

  // Behaves like executor::execute_block. `parent` is the state after the block `context.parent_header`.
  Result<executor::ExecutedBlock> execute(const executor::BlockContext& context,
                                          std::span<const Transaction* const> transactions,
                                          const state::StateReader& parent, executor::ParallelExecution& parallel);

 private:
  std::size_t threads_for(BlockNumber number, std::span<const Transaction* const> transactions,
                          const executor::ParallelExecution& parallel) const;
  void learn(BlockNumber number, bool mostly_waited);

  Executors& executors_;
  const std::atomic<bool>& stopping_;
  double ns_per_gas_ = 0;  // Measured on the slowest partition of the latest round.
  BlockNumber again_at_ = 0;
  int blocks_that_waited_ = 0;
};

}  // namespace hanse::node::executors
