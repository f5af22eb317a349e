// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/availability.hpp"

#include <algorithm>

#include "apps/deploy/plan/channel_quorum.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "apps/deploy/plan/unlisted_work.hpp"
#include "base/config_file.hpp"
#include "base/lower_case.hpp"

namespace hanse::deploy {
namespace {

std::optional<std::string> stall_reason(const GroupState& view, const std::set<std::string>& available) {
  return admin::standstill(sealers_of(view), node_ids_of(available), voting_of(view));
}

// Returns the node that cannot vote while the process is down, or null.
const Process* interrupted_node(const Context& context, const Process& process) {
  const ProcessState& state = context.state_of(process);
  const Process* partner = context.deployment.find_partner(process);
  if (partner != nullptr && (state.stands_by || (state.is_in_sync && context.state_of(*partner).is_ready())))
    return nullptr;
  const auto is_other_gateway = [&](const Process& other) {
    return other.kind == Kind::gateway && other.node == process.node && other.name != process.name &&
           context.state_of(other).is_ready();
  };
  const bool is_last_gateway =
      process.kind == Kind::gateway && std::ranges::none_of(context.deployment.processes, is_other_gateway);
  return process.runs_groups() || is_last_gateway ? context.deployment.find_process(process.node) : nullptr;
}

// Returns true if the revocation lists that the step installs cover the node's certificate.
bool has_revoked_certificate(const ProcessState& node, const Step& step) {
  if (!node.files.contains(kCertificateFile) || !step.install.files.contains(kRevocationFile)) return false;
  const auto certificate = x509::parse_certificate(node.files.at(kCertificateFile));
  return certificate && is_revoked(*certificate, step.install.files.at(kRevocationFile));
}

void guard_group(const Context& context, const Process& node, const std::string& group, Step& step) {
  const auto view = context.view_of(group);
  if (!view) {
    const auto& groups = context.state_of(node).groups;
    refuse(context, step,
           fmt::format("the quorum of {} cannot be checked: {}", group,
                       groups.contains(group) ? groups.at(group).error : "no node responds"),
           Risk::outage);
    return;
  }
  // Nodes that are not ready may still vote. They are relied on only for the restart of a node that is not ready
  // either.
  const std::string id = context.node_id(node, group);
  const std::set<std::string>& connected = view->state->answering;
  if (!view->state->sealers.contains(id) || stall_reason(*view->state, connected)) return;
  std::set<std::string> available =
      context.state_of(node).is_ready() ? available_nodes(context, group, *view->state) : connected;
  const std::size_t before = spare_sealers(*view->state, available);
  available.erase(id);
  if (const auto reason = stall_reason(*view->state, available))
    refuse(context, step, fmt::format("{} would lose its quorum: {}", group, *reason), Risk::outage);
  else
    step.details.push_back(fmt::format("{} keeps its quorum; its fault tolerance goes from {} to {} during this step",
                                       group, before, spare_sealers(*view->state, available)));
}

}  // namespace

std::size_t spare_sealers(const GroupState& view, std::set<std::string> available) {
  std::vector<std::pair<std::uint64_t, std::string>> heaviest;
  for (const auto& [id, weight] : view.sealers)
    if (available.contains(id) && (view.working.empty() || view.working.contains(id)))
      heaviest.emplace_back(weight, id);
  std::ranges::sort(heaviest, std::greater());
  std::size_t count = 0;
  for (const auto& [weight, id] : heaviest) {
    available.erase(id);
    if (stall_reason(view, available)) break;
    ++count;
  }
  return count;
}

std::set<std::string> available_nodes(const Context& context, const std::string& group, const GroupState& view) {
  std::set<std::string> available = view.answering;
  for (const Process& process : context.deployment.processes) {
    if (process.kind != Kind::node) continue;
    const Process* standby = context.deployment.find_partner(process);
    const Process& active = standby != nullptr && context.state_of(*standby).is_primary ? *standby : process;
    if (!context.state_of(active).is_ready()) available.erase(context.node_id(process, group));
  }
  return available;
}

void guard_interruption(const Context& context, const Process& process, Step& step) {
  const Process* node = interrupted_node(context, process);
  if (node == nullptr || !context.state_of(process).is_running) return;
  for (const admin::GroupPlan& group : context.deployment.chain.groups) guard_group(context, *node, group.id, step);
  for (const std::string& group : running_unlisted_groups(context, *node)) guard_group(context, *node, group, step);
  if (process.kind != Kind::node) return;
  for (const ChannelVerdict& verdict : assess_channels(context, process))
    if (verdict.is_safe) step.details.push_back(verdict.text);
    else refuse(context, step, verdict.text, Risk::outage);
}

void guard_peer_rules(const Context& context, const Process& node, Step& step) {
  auto config = ConfigFile::parse(node.files.at(kConfigFile), kConfigFile);
  if (!config) return;
  const std::string allowed = in_lower_case(config->text_or("p2p", "allow", ""));
  const std::string denied = in_lower_case(config->text_or("p2p", "deny", ""));
  for (const admin::GroupPlan& group : context.deployment.chain.groups) {
    const auto view = context.view_of(group.id);
    if (!view || stall_reason(*view->state, view->state->answering)) continue;
    std::set<std::string> accepted = view->state->answering;
    std::erase_if(accepted, [&](const std::string& id) {
      return id != context.node_id(node, group.id) &&
             (denied.contains(id) || (!allowed.empty() && !allowed.contains(id)));
    });
    for (const Process* own : context.active_nodes())
      if (has_revoked_certificate(context.state_of(*own), step)) accepted.erase(context.node_id(*own, group.id));
    if (const auto reason = stall_reason(*view->state, accepted))
      refuse(context, step,
             fmt::format("p2p.allow, p2p.deny or a revocation would cut {} off from the quorum of {}: {}", node.name,
                         group.id, *reason),
             Risk::outage);
  }
}

std::string missing_sealers(const Context& context) {
  for (const admin::GroupPlan& group : context.deployment.chain.groups) {
    const auto view = context.view_of(group.id);
    if (!view) return fmt::format("no node reports the state of {}", group.id);
    const std::set<std::string> available = available_nodes(context, group.id, *view->state);
    for (const auto& [id, weight] : view->state->sealers) {
      if (available.contains(id)) continue;
      std::string name = id.substr(0, 16);
      for (const Process& process : context.deployment.processes)
        if (process.kind == Kind::node && context.node_id(process, group.id) == id) name = process.name;
      return fmt::format("sealer {} of {} is down or not ready", name, group.id);
    }
  }
  return "";
}

void note_single_points_of_failure(const Context& context, Plan& plan) {
  for (const admin::GroupPlan& group : context.deployment.chain.groups) {
    const auto view = context.view_of(group.id);
    if (!view) continue;
    std::set<std::string> sealers;
    for (const auto& [id, weight] : view->state->sealers) sealers.insert(id);
    if (spare_sealers(*view->state, sealers) == 0) {
      plan.notes.push_back(fmt::format("{} stalls if a single sealer fails", group.id));
      continue;
    }
    std::map<std::string, std::set<std::string>> survivors;
    for (const Process& process : context.deployment.processes) {
      if (process.kind != Kind::node) continue;
      const Host& host = *context.deployment.find_host(process.host);
      const std::string domain = host.zone.empty() ? "host " + host.name : "zone " + host.zone;
      survivors.try_emplace(domain, sealers).first->second.erase(context.node_id(process, group.id));
    }
    for (const auto& [domain, remaining] : survivors)
      if (stall_reason(*view->state, remaining))
        plan.notes.push_back(fmt::format("{} stalls if {} fails", group.id, domain));
  }
}

}  // namespace hanse::deploy
