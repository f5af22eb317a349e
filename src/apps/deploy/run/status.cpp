// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/status.hpp"

#include <algorithm>

#include "admin/process/member_change.hpp"
#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/facts.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "apps/deploy/run/fleet.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/utc_time.hpp"

namespace hanse::deploy {
namespace {

const char* state_name(const Context& context, const Process& process) {
  const ProcessState& state = context.state_of(process);
  if (!context.is_known(process.host)) return "unknown";
  if (state.is_running) return state.is_ready() ? "ready" : "not ready";
  if (state.is_installed()) return "stopped";
  return context.is_removed(process) ? "removed" : "absent";
}

ProcessStatus process_status(const Context& context, const Process& process) {
  const ProcessState& state = context.state_of(process);
  const std::string& release = state.is_running ? state.running_release : state.record.release;
  return {.name = process.name,
          .kind = std::string(name_of(process.kind)),
          .host = process.host,
          .node = process.node,
          .state = state_name(context, process),
          .version = release_on_host(context, process.host, release).version,
          .p2p_addresses = process.p2p_addresses,
          .problems = state.problems,
          .groups = state.groups,
          .connected_peers = state.connected_peers,
          .site_links = state.site_links};
}

GroupStatus group_status(const Context& context, const std::string& id, const GroupState& view) {
  const std::set<std::string> available = available_nodes(context, id, view);
  const auto count =
      std::ranges::count_if(view.sealers, [&](const auto& sealer) { return available.contains(sealer.first); });
  return {.id = id,
          .block = view.block,
          .sealers = view.sealers.size(),
          .available_sealers = static_cast<std::size_t>(count),
          .may_fail = admin::may_fail(sealers_of(view), voting_of(view)),
          .open_proposals = view.open_proposals};
}

}  // namespace

hanse::Verdict verdict_of(const Plan& plan) {
  hanse::Verdict verdict;
  if (!plan.errors.empty() || std::ranges::any_of(plan.steps, &Step::is_refused)) verdict.fail();
  if (plan.steps.empty() && !plan.mismatches.empty()) verdict.fail();
  for (const std::string& host : plan.unknown) verdict.omit(host);
  for (const std::string& process : plan.unhealthy) verdict.omit(process);
  return verdict;
}

hanse::Verdict Status::verdict() const {
  hanse::Verdict verdict = verdict_of(plan);
  Plan known = plan;  // The verdict already omits what is unknown.
  known.unknown.clear();
  known.unhealthy.clear();
  if (!has_converged(known, Goal::apply) || !plan.warnings.empty()) verdict.fail();
  return verdict;
}

Result<Status> deployment_status(const Deployment& deployment, bool verifies_releases) {
  auto archives = TRY(hash_archives(deployment));
  const auto local = TRY(load_local_state(deployment, std::move(archives)));
  const auto hosts = TRY(Fleet(deployment, Fleet::Access::read).observe(verifies_releases));
  const PlanOptions options{.now_ms = wall_clock_ms()};
  const Context context{deployment, local, hosts, options};
  Status status{.organisation = deployment.organisation,
                .node_names = node_names(local),
                .plan = make_plan(deployment, local, hosts, options)};
  for (const Process& process : deployment.processes) status.processes.push_back(process_status(context, process));
  for (const std::string& id : context.group_ids())
    if (const auto view = context.view_of(id)) status.groups.push_back(group_status(context, id, *view->state));
  return status;
}

}  // namespace hanse::deploy
