// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Traces decided transactions and calls by executing them on the state after a given block. Traces run as client jobs,
// with limits on size and time.
#pragma once

#include "computing/trace_process/process.hpp"
#include "node/queries/state_point.hpp"

namespace hanse::node {

// Returns the tracer's JSON. `state` is the point's state or a call's replacement. `processes` runs custom tracers.
Result<std::string> trace(const StatePoint& point, const state::StateReader& state, const executor::TraceJob& job,
                          trace_process::Processes& processes);
Result<std::string> trace_without_script(const StatePoint& point, const state::StateReader& state,
                                         const executor::TraceJob& job);
// Returns the state after `ran`, a prefix of a block's executed transactions. `before` must outlive the result.
Result<std::shared_ptr<const state::StateReader>> state_after(const StatePoint& before,
                                                              std::span<const Transaction> ran,
                                                              std::uint32_t timeout_ms);
Result<port::CreateAccessList::Reply> create_access_list(const StatePoint& point, const state::StateReader& state,
                                                         const executor::CallRequest& request);
Result<port::Simulate::Reply> simulate(const StatePoint& point, const port::Simulate& request);

}  // namespace hanse::node
