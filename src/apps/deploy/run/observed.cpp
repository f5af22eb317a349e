// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/observed.hpp"

#include <algorithm>

#include "apps/deploy/plan/steps/backup_steps.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/utc_time.hpp"
#include "os/poll_until.hpp"

namespace hanse::deploy {

Result<void> Observed::refresh() {
  auto archives = local_.archives;
  if (archives.empty()) archives = TRY(hash_archives(context.deployment));
  local_ = TRY(load_local_state(context.deployment, std::move(archives)));
  hosts_ = TRY(fleet.observe());
  options_.now_ms = wall_clock_ms();
  return {};
}

Result<bool> Observed::wait_until(std::chrono::seconds timeout, const std::function<bool()>& is_done) {
  Result<void> refreshed;
  const auto has_ended = [&] {
    refreshed = refresh();
    return !refreshed || is_done();
  };
  const bool is_in_time = poll_until(timeout, has_ended, std::chrono::milliseconds(200));
  TRY(refreshed);
  return is_in_time;
}

Result<void> run_reported(const Step& step, const ReportProgress& report,
                          const std::function<Result<std::string>()>& work) {
  Progress progress{Progress::State::started, step.host, step.process, step.summary};
  report(progress);
  const auto started = std::chrono::steady_clock::now();
  const auto remark = work();
  progress.state = remark ? Progress::State::done : Progress::State::failed;
  progress.remark = remark ? *remark : remark.error().text;
  progress.duration_ms =
      std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - started).count();
  report(progress);
  if (!remark)
    return fail(remark.error(), "{}: {}", step.process.empty() ? step.host : step.process, remark.error().text);
  return {};
}

Result<bool> wait_for_nodes(const Deployment& deployment, std::chrono::seconds timeout) {
  Observed observed(deployment, Fleet::Access::read);
  const Context& context = observed.context;
  const auto is_ready = [&](const Process* node) {
    return !context.is_known(node->host) || context.state_of(acting_process(context, *node)).is_ready();
  };
  return observed.wait_until(timeout, [&] { return std::ranges::all_of(context.active_nodes(), is_ready); });
}

Result<ApplyResult> start_processes(const Deployment& deployment, const ReportProgress& report) {
  return apply_deployment(deployment, {.waits_until_ready = false}, report);
}

}  // namespace hanse::deploy
