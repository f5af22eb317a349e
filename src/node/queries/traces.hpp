// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What decided transactions did, and what calls do: run again, or run, on the state after some block, and told step by
// step. In jobs of clients; bounded in bytes and in time.
#pragma once

#include "computing/trace_process/process.hpp"
#include "node/queries/state_point.hpp"

namespace hanse::node {

// JSON of the tracer. `state`: of the point, or what a call finds instead. A client's own tracer is run by `processes`.
Result<std::string> trace(const StatePoint& point, const state::StateReader& state, const executor::TraceJob& job,
                          trace_process::Processes& processes);
// The state in the middle of a block, after `ran`, the first that ran in it. `before` outlives it.
Result<std::shared_ptr<const state::StateReader>> state_after(const StatePoint& before,
                                                              std::span<const Transaction> ran,
                                                              std::uint32_t timeout_ms);
Result<port::CreateAccessList::Reply> create_access_list(const StatePoint& point, const state::StateReader& state,
                                                         const executor::CallRequest& request);
Result<port::Simulate::Reply> simulate(const StatePoint& point, const port::Simulate& request);

}  // namespace hanse::node
