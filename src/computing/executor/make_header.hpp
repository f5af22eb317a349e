// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The end of a block's execution: its roots, the next configuration, its header and that one's hashes.
#pragma once

#include "computing/executor/execute_block.hpp"

namespace hanse::executor {

// `block` has the receipts of those of `transactions` that ran, which are the first. `take_diff` is called once, beside
// the other roots where there are threads.
Result<void> make_header(const BlockContext& context, std::span<const Transaction* const> transactions,
                         const std::function<state::StateDiff()>& take_diff, ParallelExecution* parallel,
                         ExecutedBlock& block);

}  // namespace hanse::executor
