// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the commands of rebuild.hpp share. They act outside the planner, and leave the rest to apply_deployment().
#pragma once

#include "apps/deploy/plan/context.hpp"
#include "apps/deploy/run/apply.hpp"
#include "apps/deploy/run/fleet.hpp"

namespace hanse::deploy {

// The organisation's directory and its hosts. With Access::write, the hosts stay locked while it exists.
class Observed {
 public:
  Observed(const Deployment& deployment, Fleet::Access access)
      : fleet(deployment, access), context{deployment, local_, hosts_, options_} {}

  Result<void> refresh();
  // Refreshes until `is_done` returns true, and returns false if the time runs out first.
  Result<bool> wait_until(std::chrono::seconds timeout, const std::function<bool()>& is_done);

 private:
  LocalState local_;
  Observations hosts_;
  PlanOptions options_;

 public:
  Fleet fleet;
  const Context context;
};

// Runs `work`, which returns a remark, and reports its start and its end as those of a step.
Result<void> run_reported(const Step& step, const ReportProgress& report,
                          const std::function<Result<std::string>()>& work);

// Returns false if a node on a reachable host is still not ready when the time runs out.
Result<bool> wait_for_nodes(const Deployment& deployment, std::chrono::seconds timeout);

// Starts the stopped processes, and does not wait for them to become ready.
Result<ApplyResult> start_processes(const Deployment& deployment, const ReportProgress& report);

}  // namespace hanse::deploy
