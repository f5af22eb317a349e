// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The last step of block execution: computes the roots, the next configuration, the header and its hashes.
#pragma once

#include "computing/executor/execute_block.hpp"

namespace hanse::executor {

// `block` must contain the receipts of the executed prefix of `transactions`. `take_diff` is called once, concurrently
// with the computation of the other roots if threads are available.
Result<void> make_header(const BlockContext& context, std::span<const Transaction* const> transactions,
                         const std::function<state::StateDiff()>& take_diff, ParallelExecution* parallel,
                         ExecutedBlock& block);

}  // namespace hanse::executor
