// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/apply.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/layout/deployment_directory.hpp"
#include "apps/deploy/plan/facts.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/release_trust.hpp"
#include "apps/deploy/run/remote_group.hpp"
#include "apps/deploy/run/step_runner.hpp"
#include "base/utc_time.hpp"
#include "client/requests/built_in_calls.hpp"

namespace hanse::deploy {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kObserveInterval = std::chrono::milliseconds(200);
// How long a run that has changed nothing waits for processes, which an interrupted run may have just started.
constexpr auto kInitialWait = std::chrono::seconds(10);
// How long other organisations' nodes get to connect before the run reports that it waits for them.
constexpr auto kOutsideWait = std::chrono::seconds(3);
// How long nodes get to connect to each other before the run fails on a mismatch.
constexpr auto kMismatchWait = std::chrono::seconds(30);
// A step that keeps coming back would otherwise restart a node for ever.
constexpr int kRepeatsMax = 2;

PlanOptions plan_options(const ApplyOptions& options) {
  return {options.goal,   options.accepted,   wall_clock_ms(),     describe_operator(),
          options.lifted, options.superseded, options.needs_margin};
}

// A release that the hosts already have needs no trust, so an older deployment can still be changed and rolled back.
Result<void> check_uploads(const Deployment& deployment, const LocalState& local, const Plan& plan,
                           std::set<std::string>& trusted) {
  for (const Step& step : plan.steps) {
    if (step.action != Action::upload || trusted.contains(step.path)) continue;
    TRY(check_release_trusted(deployment, step.path, local.archives.at(step.path)));
    trusted.insert(step.path);
  }
  return {};
}

// Any agent can relay these queries. A node that is not current rejects them, which leaves the features unknown.
void query_features(const Fleet& fleet, const Context& context, Observations& hosts) {
  const std::set<std::string> names = features_in_doubt(context);
  std::set<std::string> groups;
  for (const Process& process : context.deployment.processes)
    for (const auto& [id, group] : context.state_of(process).groups)
      if (!names.empty() && group.error.empty()) groups.insert(id);
  for (const std::string& id : groups) {
    const auto view = context.view_of(id);
    if (!view || !context.state_of(*view->node).is_ready()) continue;
    const auto query = [&]() -> Result<std::set<std::string>> {
      const auto group = TRY(connect_through_agents(fleet, context.deployment, id, *view->node, nullptr));
      std::set<std::string> enabled;
      for (const std::string& name : names)
        if (TRY(client::ask_setting(*group, "feature_" + name)) == "1") enabled.insert(name);
      return enabled;
    };
    if (auto enabled = query()) hosts.at(view->node->host).enabled_features[id] = std::move(*enabled);
  }
}

Result<Plan> observe_and_plan(Fleet& fleet, const Deployment& deployment, const LocalState& local,
                              const ApplyOptions& options) {
  Observations hosts = TRY(fleet.observe());
  const PlanOptions planning = plan_options(options);
  query_features(fleet, {deployment, local, hosts, planning}, hosts);
  return make_plan(deployment, local, hosts, planning);
}

class Run {
 public:
  Run(const Deployment& deployment, const ApplyOptions& options, const ReportProgress& report)
      : deployment_(deployment), options_(options), report_(report) {}

  Result<ApplyResult> run() {
    archives_ = TRY(hash_archives(deployment_));
    TRY(replan());
    if (!options_.expected_plan.empty() && plan().digest != options_.expected_plan)
      return fail(Code::refused, "the file or the hosts have changed since plan {} was made; review the new plan",
                  options_.expected_plan);
    for (changed_at_ = Clock::now(); plan().errors.empty(); TRY(replan())) {
      if (const std::vector<const Step*> steps = next_steps(plan()); !steps.empty()) {
        TRY(record_history(steps));
        if (run_steps(steps)) continue;
        return replan() ? fail_after_fallbacks() : finish(Outcome::failed);
      } else if (const auto outcome = settled_outcome()) {
        return *outcome == Outcome::failed ? fail_after_fallbacks() : finish(*outcome);
      } else {
        std::this_thread::sleep_for(kObserveInterval);
      }
    }
    return fail_after_fallbacks();
  }

 private:
  const Plan& plan() const { return result_.remaining; }

  ApplyResult finish(Outcome outcome) {
    result_.outcome = outcome;
    return std::move(result_);
  }

  // The local files are read first, so that a mistake in them is reported before any host is contacted.
  Result<void> replan() {
    local_ = TRY(load_local_state(deployment_, archives_));
    result_.remaining = TRY(observe_and_plan(fleet_, deployment_, local_, options_));
    return check_uploads(deployment_, local_, plan(), trusted_);
  }

  // Returns nothing while it is worth waiting for processes to become ready.
  std::optional<Outcome> settled_outcome() const {
    if (!options_.waits_until_ready) return Outcome::waiting;
    if (has_converged(plan(), options_.goal)) return Outcome::done;
    const bool has_changed_processes =
        std::ranges::any_of(runs_, [](const auto& run) { return run.first.first >= Action::start; });
    const auto waited = Clock::now() - changed_at_;
    const auto limit = has_changed_processes ? std::chrono::seconds(deployment_.ready_seconds) : kInitialWait;
    const bool is_stuck = !plan().unhealthy.empty() || std::ranges::any_of(plan().steps, &Step::is_refused);
    if (is_stuck) return waited < limit ? std::nullopt : std::optional(Outcome::failed);
    if (!plan().unknown.empty() && plan().steps.empty()) return Outcome::failed;
    if (!plan().mismatches.empty())
      return waited < std::min(limit, kMismatchWait) ? std::nullopt : std::optional(Outcome::failed);
    if (!plan().waiting.empty() && plan().unknown.empty())
      return has_changed_processes && waited < kOutsideWait ? std::nullopt : std::optional(Outcome::waiting);
    if (plan().steps.empty()) return Outcome::failed;
    return waited < limit && has_changed_processes ? std::nullopt : std::optional(Outcome::failed);
  }

  // A broken host must not hold up a revocation or a renewal on the others.
  Result<ApplyResult> fail_after_fallbacks() {
    std::map<std::string, std::vector<const Step*>> by_process;
    std::vector<const Step*> all;
    for (const Step& step : plan().fallbacks) {
      if (has_failed(step)) continue;
      by_process[step.process].push_back(&step);
      all.push_back(&step);
    }
    if (all.empty()) return finish(Outcome::failed);
    TRY(record_history(all));
    run_in_parallel(by_process.size(), [&](std::size_t index) {
      for (const Step* step : std::next(by_process.begin(), static_cast<std::ptrdiff_t>(index))->second)
        if (run_step(*step)) break;
    });
    TRY(replan());
    return finish(Outcome::failed);
  }

  bool has_failed(const Step& step) const {
    return std::ranges::any_of(result_.steps, [&](const Progress& ran) {
      return ran.state == Progress::State::failed && ran.process == step.process && ran.summary == step.summary;
    });
  }

  // The directory comes first. After an interruption, it must know every revision that it has given to a host.
  Result<void> record_history(const std::vector<const Step*>& steps) {
    if (steps.front()->action < Action::start) return {};
    std::vector<std::string> lines = plan().history;
    lines.push_back(plan().revision);
    TRY(admin::extend_deployment_history(deployment_.directory, lines));
    fleet_.store_revision(plan().revision);
    return {};
  }

  // Returns false if a step failed.
  bool run_steps(const std::vector<const Step*>& steps) {
    run_in_parallel(steps.size(), [&](std::size_t index) { run_step(*steps[index]); });
    changed_at_ = Clock::now();
    return std::ranges::count(result_.steps, Progress::State::failed, &Progress::state) == 0;
  }

  // Returns false if the step failed.
  bool run_step(const Step& step) {
    Progress progress{Progress::State::started, step.host, step.process, step.summary};
    std::unique_lock lock(mutex_);
    const std::string key =
        fmt::format("{} {} {} {}", step.host, step.process, step.summary, fmt::join(step.details, " "));
    const bool is_repeated = ++runs_[{step.action, key}] > kRepeatsMax;
    report_(progress);
    lock.unlock();

    const auto started = Clock::now();
    const auto remark =
        is_repeated ? fail(Code::internal, "this step already ran but did not have the intended effect on the host\n{}",
                           fmt::join(step.details, "\n"))
                    : runner_.run(step, local_);
    progress.state = remark ? Progress::State::done : Progress::State::failed;
    progress.remark = remark ? *remark : remark.error().text;
    progress.duration_ms = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - started).count();

    lock.lock();
    // Each new revocation list has to be distributed, with steps that look like the earlier ones.
    if (step.action == Action::revoke)
      std::erase_if(runs_, [](const auto& run) { return run.first.first <= Action::reload; });
    report_(progress);
    result_.steps.push_back(std::move(progress));
    return remark.has_value();
  }

  const Deployment& deployment_;
  const ApplyOptions& options_;
  const ReportProgress& report_;
  Fleet fleet_{deployment_, Fleet::Access::write};
  StepRunner runner_{deployment_, fleet_, options_.accepted};
  std::map<std::string, std::string> archives_;
  std::set<std::string> trusted_;  // The archives that may be uploaded.
  LocalState local_;
  Clock::time_point changed_at_;

  std::mutex mutex_;  // It guards the members below, and calls of `report_`, while steps run.
  std::map<std::pair<Action, std::string>, int> runs_;
  ApplyResult result_;
};

}  // namespace

std::vector<const Step*> next_steps(const Plan& plan) {
  std::vector<const Step*> steps;
  std::set<std::string> hosts;
  for (const Step& step : plan.steps) {
    if (!steps.empty() && step.action != steps.front()->action) break;
    // Restarts keep their order, so that the leader stays last.
    if (step.action == Action::restart && step.is_refused) break;
    const bool is_sequential = step.action >= Action::vote || step.runs_alone;
    if (step.runs_alone && !steps.empty()) continue;
    if (!step.obstacle.empty() || !hosts.insert(step.host).second) continue;
    steps.push_back(&step);
    if (is_sequential) break;
  }
  return steps;
}

Result<Plan> plan_deployment(const Deployment& deployment, const ApplyOptions& options) {
  auto archives = TRY(hash_archives(deployment));
  const auto local = TRY(load_local_state(deployment, std::move(archives)));
  Fleet fleet(deployment, Fleet::Access::read);
  Plan plan = TRY(observe_and_plan(fleet, deployment, local, options));
  std::set<std::string> trusted;
  TRY(check_uploads(deployment, local, plan, trusted));
  return plan;
}

Result<ApplyResult> apply_deployment(const Deployment& deployment, const ApplyOptions& options,
                                     const ReportProgress& report) {
  return Run(deployment, options, report).run();
}

}  // namespace hanse::deploy
