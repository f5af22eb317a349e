// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans and applies a deployment. The commands and the deployment page are thin callers of these functions.
#pragma once

#include <functional>

#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

struct Progress {
  enum class State : std::uint8_t { started, done, failed };
  State state = State::started;
  std::string host, process, summary;
  std::string remark;  // the step's result or error
  std::int64_t duration_ms = 0;
};
// It is called from several threads, but never concurrently.
using ReportProgress = std::function<void(const Progress&)>;

struct ApplyOptions {
  Goal goal = Goal::apply;
  Risks accepted = {};
  std::string expected_plan;                              // If set, nothing is done unless the plan has this digest.
  std::vector<std::string> lifted = {}, superseded = {};  // as in PlanOptions
  bool waits_until_ready = true;                          // If false, the outcome is `waiting` once no step can run.
  bool needs_margin = true;                               // as in PlanOptions
};

enum class Outcome : std::uint8_t {
  done,     // See has_converged().
  waiting,  // The rest depends on other organisations.
  failed,
};

struct ApplyResult {
  Outcome outcome = Outcome::done;
  std::vector<Progress> steps;  // those that ran
  Plan remaining;               // what was left when the run ended
};

// Observes the hosts without changing them. Errors: those of load_local_state() and Fleet::connect().
Result<Plan> plan_deployment(const Deployment& deployment, const ApplyOptions& options);

// Runs steps until none remains or one fails. A run that fails still carries out Plan::fallbacks. Errors: those of
// plan_deployment(); in_use; refused (the plan is stale); io (the history cannot be written).
Result<ApplyResult> apply_deployment(const Deployment& deployment, const ApplyOptions& options,
                                     const ReportProgress& report);

// Returns the steps that can run at the same time, from the start of the plan.
std::vector<const Step*> next_steps(const Plan& plan);

}  // namespace hanse::deploy
