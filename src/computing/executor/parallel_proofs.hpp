// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies the confidential payments of a run on all threads, even if its transactions conflict.
//
// The run assumes that new proofs are valid, and collects them in batches, which are verified in parallel. If all are
// valid, the run was exact. Otherwise it stops and starts again, using the cached verdicts. A run without proofs
// therefore costs nothing extra.
//
// Work that follows a false assumption is unpaid, and a contract can choose to do it only then. Three rules bound it:
// - A transaction with a large gas limit never runs on an assumption, neither its own nor an earlier one.
// - A batch is verified before the transactions that depend on it can exceed a fixed amount of gas.
// - The process counts the gas of discarded runs, less the gas that later runs paid for proofs. While that debt exceeds
//   a limit, runs assume nothing.
#pragma once

#include "computing/executor/run_part.hpp"

namespace hanse::executor {

// Returns what `run` would return by itself. `run` must execute on the calling thread, and must be repeatable. If
// `for_each` is null, each proof is verified when the run reaches it.
Result<PartResult> run_with_parallel_proofs(const BlockContext& context, const ForEach* for_each,
                                            const std::function<Result<PartResult>()>& run);

// A run calls this before each transaction, with its receipts so far. It verifies the pending proofs if they are due.
// If it returns false, the run must stop, and its result is discarded.
bool prepare_proofs(const Transaction& next, std::span<const Receipt> receipts);

}  // namespace hanse::executor
