// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/context.hpp"

#include <algorithm>

#include "base/config_file.hpp"
#include "base/hex.hpp"

namespace hanse::deploy {
namespace {

NodeId parse_node_id(const std::string& hex) { return fixed_from_hex<NodeId::kSize>(hex).value_or(NodeId{}); }

}  // namespace

const ProcessState& Context::state_of(const Process& process) const {
  static const ProcessState kAbsent;
  const auto& processes = hosts.at(process.host).state.processes;
  const auto found = processes.find(process.name);
  return found == processes.end() ? kAbsent : found->second;
}

std::optional<GroupView> Context::view_of(const std::string& group) const {
  std::optional<GroupView> best;
  const auto rank = [&](const GroupView& view) {
    return std::tuple(state_of(*view.node).is_ready(), !is_removed(*view.node), view.state->block);
  };
  for (const Process& process : deployment.processes) {
    const auto& groups = state_of(process).groups;
    const auto found = groups.find(group);
    if (found == groups.end() || !found->second.error.empty()) continue;
    if (const GroupView view{&process, &found->second}; !best || rank(view) > rank(*best)) best = view;
  }
  return best;
}

std::string Context::node_id(const Process& node, const std::string& group) const {
  if (const AddedGroup* added = deployment.find_added_group(group)) return node_id(node, added->key_group);
  if (local.own_requests.contains(node.name))
    if (std::string id = requested_id(local.own_requests.at(node.name).request, group); !id.empty()) return id;
  const auto& groups = state_of(node).groups;
  return groups.contains(group) ? groups.at(group).node_id : "";
}

std::string Context::node_id(const std::string& node, const std::string& group) const {
  if (!local.unlisted_requests.contains(node)) return node_id(*deployment.find_process(node), group);
  const AddedGroup* added = deployment.find_added_group(group);
  return requested_id(local.unlisted_requests.at(node), added != nullptr ? added->key_group : group);
}

std::vector<std::string> Context::group_ids() const {
  std::vector<std::string> ids;
  std::ranges::transform(deployment.chain.groups, std::back_inserter(ids), &admin::GroupPlan::id);
  std::ranges::transform(deployment.added_groups, std::back_inserter(ids), &AddedGroup::id);
  return ids;
}

std::string Context::reason_to_stay(const std::string& node) const {
  if (accepts(Risk::outage)) return "";
  for (const std::string& group : group_ids())
    if (const auto view = view_of(group);
        view ? view->has_member(node_id(node, group)) : deployment.find_added_group(group) == nullptr)
      return fmt::format("{} must leave {} first", node, group);
  return "";
}

const Process* Context::witness_for(const GroupView& view, const std::string& group) const {
  const auto found = std::ranges::find_if(deployment.processes, [&](const Process& other) {
    return other.runs_groups() && !is_removed(other) && other.host != view.node->host && state_of(other).is_ready() &&
           !state_of(other).stands_by &&
           (deployment.find_added_group(group) == nullptr || lists_group(state_of(other), group));
  });
  return found == deployment.processes.end() ? nullptr : &*found;
}

std::vector<const Process*> Context::active_nodes() const {
  std::vector<const Process*> nodes;
  for (const Process& process : deployment.processes)
    if (process.kind == Kind::node && process.role != Role::removed) nodes.push_back(&process);
  return nodes;
}

bool Context::is_removed(const Process& process) const {
  const Process* node = deployment.find_process(process.node);
  return node != nullptr && node->role == Role::removed;
}

std::string Context::release_id(const std::string& archive) const { return release_id_of(local.archives.at(archive)); }

void share_file(const Context& context, const std::string& name, std::string text, Plan& plan) {
  const Files& files = context.local.shared_files;
  if (files.contains(name) && files.at(name) == text) return;
  plan.steps.push_back(
      {.action = Action::write_file, .summary = "write " + name, .path = name, .text = std::move(text)});
}

void block_process(const std::string& process, std::string error, Plan& plan) {
  plan.errors.push_back(std::move(error));
  plan.blocked.insert(process);
  ++plan.contained_error_count;
}

void refuse(const Context& context, Step& step, const std::string& reason, Risk risk) {
  if (context.accepts(risk)) {
    step.details.push_back(fmt::format("{} accepted, although {}", name_of(risk), reason));
    return;
  }
  if (!step.is_refused) step.obstacle = reason;
  step.is_refused = true;
  step.risks.add(risk);
}

bool lists_group(const ProcessState& state, const std::string& group) {
  return settings_among(state.files).contains("groups." + group);
}

Settings settings_in(const std::string& config) {
  Settings settings;
  auto file = ConfigFile::parse(config, kConfigFile);
  if (!file) return settings;
  for (const std::string& section : file->sections())
    for (const std::string& key : file->keys(section))
      settings[fmt::format("{}.{}", section, key)] = file->text_or(section, key, "");
  return settings;
}

Settings settings_among(const Files& files) {
  return files.contains(kConfigFile) ? settings_in(files.at(kConfigFile)) : Settings();
}

std::string requested_id(const admin::NodeRequest& request, const std::string& group) {
  const auto found = std::ranges::find(request.groups, group, &admin::RequestedGroup::id);
  return found == request.groups.end() ? "" : to_hex(found->node);
}

std::string genesis_file(const std::string& group) { return "groups/" + group + "/genesis"; }

std::string group_status_file(const std::string& group) { return "groups/" + group + "/status"; }

admin::Sealers sealers_of(const GroupState& group) {
  admin::Sealers sealers;
  for (const auto& [id, weight] : group.sealers) sealers.push_back({parse_node_id(id), weight});
  return sealers;
}

admin::Voting voting_of(const GroupState& group) {
  return {consensus_named(group.consensus).value_or(ConsensusKind::pbft), node_ids_of(group.working)};
}

std::set<NodeId> node_ids_of(const std::set<std::string>& ids) {
  std::set<NodeId> parsed;
  for (const std::string& id : ids) parsed.insert(parse_node_id(id));
  return parsed;
}

}  // namespace hanse::deploy
