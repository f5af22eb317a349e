// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/traces.hpp"

#include <chrono>

#include "base/requester.hpp"
#include "computing/executor/calls/simulate.hpp"

namespace hanse::node {
namespace {

tracing::TraceBudget budget_of(std::uint32_t timeout_ms) {
  const auto end =
      std::chrono::steady_clock::now() + std::chrono::milliseconds(std::min(timeout_ms, tracing::kTraceTimeMsMax));
  return {tracing::kTraceBytesMax,
          [end] { return std::chrono::steady_clock::now() > end || RequesterScope::has_left(); }};
}

// A run that was stopped says so in its own words.
template <class T>
Result<T> unless_worthless(const tracing::TraceBudget& budget, const StatePoint& point, Result<T> outcome) {
  if (const auto& spent = budget.spent()) return std::unexpected(*spent);
  return point.unless_unread(std::move(outcome));
}

}  // namespace

Result<std::string> trace(const StatePoint& point, const state::StateReader& state, const executor::TraceJob& job,
                          trace_process::Processes& processes) {
  if (port::has_script(job.options)) return point.unless_unread(processes.trace(job, state));
  return trace_without_script(point, state, job);
}

Result<std::string> trace_without_script(const StatePoint& point, const state::StateReader& state,
                                         const executor::TraceJob& job) {
  auto budget = budget_of(job.options.timeout_ms);
  return unless_worthless(budget, point, executor::run(job, state, budget));
}

Result<std::shared_ptr<const state::StateReader>> state_after(const StatePoint& before,
                                                              std::span<const Transaction> ran,
                                                              std::uint32_t timeout_ms) {
  auto budget = budget_of(timeout_ms);
  executor::Rerun rerun(before.context(), before.state());
  for (const Transaction& tx : ran) {
    if (!budget.allows_time()) return std::unexpected(*budget.spent());
    TRY(rerun.run(tx));
  }
  auto diff = TRY(rerun.diff());
  const std::shared_ptr<const state::StateReader> below(std::shared_ptr<void>(), &before.state());
  return std::make_shared<const state::Overlay>(below, std::make_shared<const state::StateDiff>(std::move(diff)));
}

Result<port::CreateAccessList::Reply> create_access_list(const StatePoint& point, const state::StateReader& state,
                                                         const executor::CallRequest& request) {
  using Answer = port::CreateAccessList::Reply;
  auto budget = budget_of(port::TraceOptions().timeout_ms);
  auto found = executor::create_access_list(point.context(), request, state, budget);
  if (!found) return unless_worthless(budget, point, Result<Answer>(pass(found)));
  return unless_worthless(budget, point,
                          Result<Answer>({std::move(found->list), found->gas_used, std::move(found->error)}));
}

Result<port::Simulate::Reply> simulate(const StatePoint& point, const port::Simulate& request) {
  auto budget = budget_of(port::TraceOptions().timeout_ms);
  return unless_worthless(budget, point, executor::simulate(point.context(), point.state(), request, budget));
}

}  // namespace hanse::node
