// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/backup_steps.hpp"

#include <algorithm>

#include "apps/deploy/agent/rebuild_messages.hpp"
#include "base/utc_time.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/backup_settings.hpp"

namespace hanse::deploy {
namespace {

bool is_listed_group(const Deployment& deployment, const std::string& id) {
  return std::ranges::count(deployment.chain.groups, id, &admin::GroupPlan::id) > 0 ||
         deployment.find_added_group(id) != nullptr;
}

// Returns the node's ID in each group in which the process has a key.
std::map<std::string, std::string> keys_of(const ProcessState& state) {
  std::map<std::string, std::string> ids;
  for (const auto& [id, group] : state.groups)
    if (!group.node_id.empty()) ids[id] = group.node_id;
  return ids;
}

void plan_key_backup(const Context& context, const Process& node, Plan& plan) {
  const ProcessState& state = context.state_of(node);
  const auto saved = context.local.sealed_keys.find(node.name);
  Step step{Action::back_up, node.host, node.name, "save the consensus keys, encrypted for the recovery key"};
  for (const auto& [group, id] : keys_of(state)) {
    const bool is_saved =
        saved != context.local.sealed_keys.end() && saved->second.contains(group) && saved->second.at(group) == id;
    if (!is_saved && state.groups.at(group).key_uri.empty()) step.node_ids[group] = id;
  }
  if (!step.node_ids.empty()) plan.steps.push_back(std::move(step));
}

// Only a backup has Fabric's keys, an encrypted node's password, and the files of a group that deploy.ini lacks.
bool needs_secrets(const Context& context, const Process& node, const ProcessState& state) {
  return node.has_peer() || node.has_orderer() || node.encryption.is_set() ||
         std::ranges::any_of(keys_of(state),
                             [&](const auto& key) { return !is_listed_group(context.deployment, key.first); });
}

bool needs_ledger_backup(const Context& context, const Process& node, const ProcessState& state) {
  if (settings_among(node.files)["storage.engine"] == "memory") return false;
  return node.has_peer() || node.has_orderer() || std::ranges::any_of(keys_of(state), [&](const auto& key) {
           return !is_listed_group(context.deployment, key.first) || !is_shared_group(context.deployment, key.first);
         });
}

// Returns an empty string if the directory's backup is good enough.
std::string reason_to_back_up(const Context& context, const Process& node, const Process& acting) {
  const auto found = context.local.backups.find(node.name);
  if (found == context.local.backups.end()) return "this directory has no complete backup of it";
  const admin::BackupSummary& backup = found->second;
  const ProcessState& state = context.state_of(acting);
  for (const auto& [group, id] : keys_of(state))
    if (state.groups.at(group).error.empty() && !backup.ledgers.contains(group)) return "its backup lacks " + group;
  for (const auto& [name, channel] : state.channels)
    if ((channel.has_peer && !backup.ledgers.contains("peer/" + name)) ||
        (channel.has_orderer && !backup.ledgers.contains("orderer/" + name)))
      return "its backup lacks " + name;
  if (backup.recovery_certificate != context.local.recovery_certificate &&
      (!backup.recovery_certificate.empty() || needs_secrets(context, node, state)))
    return fmt::format("{} does not open its backup; a host needs release 0.5.0 or later for that", kRecoveryKeyFile);
  const std::int64_t every_s =
      node::parse_backup_settings(node.files.at(kConfigFile), node.name).value_or(node::BackupSettings()).every_s;
  const std::int64_t host_now_ms = context.options.now_ms + context.hosts.at(acting.host).clock_ahead_ms.value_or(0);
  if (std::abs(host_now_ms - backup.time_ms) <= 2 * every_s * 1000) return "";
  return fmt::format("its backup is from {}; run `hanse deploy backup` on a schedule", utc_text(backup.time_ms));
}

void plan_ledger_backup(const Context& context, const Process& node, Plan& plan) {
  const Process& acting = acting_process(context, node);
  const ProcessState& state = context.state_of(acting);
  // A node that is not ready fails the plan anyway.
  if (!state.is_ready() || state.stands_by || !needs_ledger_backup(context, node, state)) return;
  std::string reason = reason_to_back_up(context, node, acting);
  if (reason.empty()) return;
  plan.steps.push_back(ledger_backup_step(context, node));
  plan.steps.back().details.push_back(std::move(reason));
}

}  // namespace

void plan_backups(const Context& context, Plan& plan) {
  for (Step& step : plan.steps)
    if (const Process* process = context.deployment.find_process(step.process); process != nullptr)
      step.restores = step.action == Action::start && context.state_of(*process).files.contains(kRebuildFile);
  if (context.options.goal == Goal::rollback) return;
  const auto comes_first = [](const Step& step) { return step.obstacle.empty() || step.is_refused; };
  if (!plan.errors.empty() || std::ranges::any_of(plan.steps, comes_first)) return;
  if (context.local.recovery_certificate.empty()) {
    plan.steps.push_back(
        {.action = Action::create_authority, .summary = "create the recovery key", .path = kRecoveryKeyFile});
    return;
  }
  for (const Process* node : context.active_nodes()) {
    plan_key_backup(context, *node, plan);
    plan_ledger_backup(context, *node, plan);
  }
}

bool is_shared_group(const Deployment& deployment, const std::string& group) {
  if (const AddedGroup* added = deployment.find_added_group(group))
    return !added->members.empty() || !added->genesis.empty();
  std::set<std::string> others(deployment.founders.begin(), deployment.founders.end());
  for (const Member& member : deployment.members)
    if (member.role == Role::sealer) others.insert(member.name);
    else others.erase(member.name);
  return !others.empty() || !deployment.invitation.empty();
}

const Process& acting_process(const Context& context, const Process& node) {
  const Process* standby = context.deployment.find_partner(node);
  if (standby != nullptr && context.state_of(*standby).is_primary) return *standby;
  return *context.deployment.find_process(node.name);
}

Step ledger_backup_step(const Context& context, const Process& node) {
  const Process& acting = acting_process(context, node);
  Step step{Action::back_up, acting.host, acting.name, "copy a backup to this machine"};
  step.path = kBackupsDirectory + node.name;
  step.text = context.state_of(acting).record.release;
  return step;
}

}  // namespace hanse::deploy
