// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks of calls that nobody sends, each upon what those before it did: eth_simulateV1 of execution-apis.
#pragma once

#include "computing/executor/run_transaction.hpp"
#include "computing/tracing/trace_budget.hpp"

namespace hanse::executor {

// Upon `state`, after the block of `context`. An Error is the node's own trouble, or the budget that is spent; what the
// client asks and cannot have stands in the reply.
Result<port::Simulate::Reply> simulate(const BlockContext& context, const state::StateReader& state,
                                       const port::Simulate& request, tracing::TraceBudget& budget);

}  // namespace hanse::executor
