// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies the confidential payments of a run on all threads, even if its transactions conflict.
//
// The run first assumes that every proof is valid, and only collects the proofs. They are then verified in parallel. If
// all are valid, the run was exact. Otherwise its result is discarded, and it is repeated without assumptions, using
// the cached verdicts. A run without proofs therefore costs nothing extra, and no run is repeated more than once.
//
// A discarded run is unpaid work, and one cheap invalid proof can cause it. The process therefore counts the gas of
// discarded runs, less the gas that later runs paid for proofs. While that debt exceeds a limit, runs assume nothing.
#pragma once

#include "computing/executor/run_part.hpp"

namespace hanse::executor {

// Returns what `run` would return by itself. `run` must execute on the calling thread, and must be repeatable. If
// `for_each` is null, each proof is verified when the run reaches it.
Result<PartResult> run_with_parallel_proofs(const BlockContext& context, const ForEach* for_each,
                                            const std::function<Result<PartResult>()>& run);

}  // namespace hanse::executor
