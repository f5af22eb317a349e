// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/standby_steps.hpp"

#include <algorithm>

#include "apps/deploy/file/standby_section.hpp"
#include "apps/deploy/plan/steps/protection_steps.hpp"
#include "apps/deploy/plan/steps/site_steps.hpp"
#include "apps/deploy/plan/unlisted_work.hpp"
#include "base/split.hpp"

namespace hanse::deploy {
namespace {

void hold_back(Step* step, std::string obstacle) {
  if (step == nullptr) return;
  step->obstacle = std::move(obstacle);
  step->is_refused = false;
  step->risks = {};
}

// Two processes that use different keys or clusters of etcd would both become the primary.
bool is_same_pair(Settings one, Settings other) {
  const std::vector<std::string> ours = split_list(one["failover.etcd"]), theirs = split_list(other["failover.etcd"]);
  return one["failover.key"] == other["failover.key"] && one["failover.peer"] == other["failover.peer"] &&
         std::ranges::find_first_of(ours, theirs) != ours.end();
}

// Returns true if the standby has all keys.
bool plan_key_transfer(const Context& context, const Process& standby, const Process& node, Plan& plan) {
  const ProcessState &own = context.state_of(standby), &source = context.state_of(node);
  std::vector<std::string> groups;
  groups.reserve(context.deployment.chain.groups.size());
  for (const admin::GroupPlan& group : context.deployment.chain.groups) groups.push_back(group.id);
  for (const std::string& id : unlisted_groups(context, node))
    if (context.deployment.find_added_group(id) != nullptr) groups.push_back(id);
    else
      block_process(standby.name,
                    fmt::format("{} needs every group of {}; add [group {}]", standby.name, node.name, id), plan);
  Step step{Action::create_keys, standby.host, standby.name, "receive the consensus keys of " + node.name};
  for (const std::string& group : groups) {
    const std::string id = context.node_id(node, group);
    if (!id.empty() && own.groups.contains(group) && own.groups.at(group).node_id == id) continue;
    step.node_ids[group] = id;
    if (id.empty() || !source.groups.contains(group) || source.groups.at(group).node_id != id)
      step.obstacle = fmt::format("{} must be reachable and have its keys first", node.name);
  }
  if (step.node_ids.empty()) return true;
  step.details = describe_protection(standby);
  plan.steps.push_back(std::move(step));
  return false;
}

void plan_standby_start(const Context& context, const Process& standby, Plan& plan) {
  const Process& node = *context.deployment.find_process(standby.node);
  const ProcessState &own = context.state_of(standby), &of_node = context.state_of(node);
  if (!own.is_installed() && own.files.contains(kConfigFile))
    block_process(standby.name,
                  fmt::format("{} on {} has the files of an earlier process; give the standby another name",
                              standby.name, standby.host),
                  plan);
  if (!plan_key_transfer(context, standby, node, plan))
    hold_back(find_start(plan, standby.name), "it must receive the keys first");
  else if (!own.is_installed() && (!of_node.is_primary || of_node.is_interrupted ||
                                   !is_same_pair(settings_among(of_node.files), settings_among(node.files))))
    hold_back(find_start(plan, standby.name), node.name + " must become the pair's primary first");
}

void guard_primary(const Context& context, const Process& member, Step& step, Plan& plan) {
  const Process* other = context.deployment.find_partner(member);
  const ProcessState& state = context.state_of(member);
  if (other == nullptr || !state.is_primary || !context.state_of(*other).is_running) return;
  if (find_start(plan, other->name) != nullptr) hold_back(&step, other->name + " must restart first");
  else if (!state.is_in_sync)
    refuse(context, step, other->name + " is not in sync, so it could not take over", Risk::outage);
  else step.details.push_back(other->name + " takes over");
}

void guard_pair_settings(const Context& context, const Process& member, Step& step) {
  const ProcessState& state = context.state_of(member);
  Settings before = settings_among(state.files), after = settings_among(step.install.files);
  if (before[kFailoverPortKey].empty() || after.empty()) return;
  if (!after[kFailoverPortKey].empty()) {
    if (!is_same_pair(before, after))
      refuse(context, step,
             member.name + " would move to another standby or etcd; delete the [standby] section and apply first",
             Risk::two_primaries);
    return;
  }
  if (!state.record.ports.contains(kFailoverPortKey)) {
    refuse(context, step, member.name + " would lose the standby that was added by hand", Risk::two_primaries);
    return;
  }
  step.install.leaves_pair = state.is_primary;
  if (state.is_primary && !state.is_in_sync) return;
  const std::string reason =
      member.name + " can leave its pair only while it is the primary and its standby is stopped";
  if (!state.is_running) {
    refuse(context, step, reason, Risk::two_primaries);
    return;
  }
  // Forcing this could leave two processes that vote with one key.
  step.obstacle = reason;
  step.is_refused = true;
  step.risks = {};
}

// Until the standby has stopped it may be the primary, so the services must keep its address.
void plan_standby_stop(const Context& context, Step& stop, Plan& plan) {
  const ProcessState& state = context.hosts.at(stop.host).state.processes.at(stop.process);
  const Process* node = context.deployment.find_process(state.record.node);
  if (state.record.kind != name_of(Kind::standby) || node == nullptr || context.is_removed(*node)) return;
  stop.details.push_back(fmt::format("its directory keeps a copy of the keys of {}; delete it afterwards", node->name));
  const ProcessState& of_node = context.state_of(*node);
  if (!of_node.is_primary && !(of_node.stands_by && of_node.is_in_sync))
    refuse(context, stop, node->name + " is neither the primary nor in sync; restore the section and apply first",
           Risk::data_loss);
  for (const Process& process : context.deployment.processes)
    if (Step* step = find_start(plan, process.name);
        step != nullptr && process.node == node->name && (step->action == Action::restart || &process == node))
      hold_back(step, stop.process + " must stop first");
}

}  // namespace

void plan_standbys(const Context& context, Plan& plan) {
  for (const Process& process : context.deployment.processes) {
    if (!process.runs_groups() || context.is_removed(process) || !context.is_known(process.host)) continue;
    if (Step* step = find_start(plan, process.name)) {
      guard_primary(context, process, *step, plan);
      guard_pair_settings(context, process, *step);
    }
    if (process.kind == Kind::standby) plan_standby_start(context, process, plan);
  }
  for (Step& step : plan.steps)
    if (step.action == Action::stop) plan_standby_stop(context, step, plan);
}

}  // namespace hanse::deploy
