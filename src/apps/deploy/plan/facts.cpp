// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/facts.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/pki/lifetimes.hpp"
#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/revocations.hpp"
#include "apps/deploy/plan/steps/certificate_steps.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/utc_time.hpp"

namespace hanse::deploy {
namespace {

bool has_partners(const Context& context) {
  const auto& members = context.deployment.members;
  return context.local.invitation || std::ranges::any_of(context.local.requests, [&](const auto& requests) {
           const auto member = std::ranges::find(members, requests.first, &Member::name);
           return member == members.end() || member->role != Role::removed;
         });
}

class GroupCheck {
 public:
  GroupCheck(const Context& context, std::string group, Plan& plan)
      : context_(context), group_(std::move(group)), names_(node_names(context.local)), plan_(plan) {
    for (const Process& node : context.deployment.processes)
      if (node.kind == Kind::node) own_[context.node_id(node, group_)] = &node;
  }

  void run() {
    const std::vector<GroupView> views = query_every_node();
    if (const auto best = context_.view_of(group_)) check_members(*best, !views.empty());
    if (views.empty()) return;
    // A sealer that any node sees is up. The quorum can rely on it only if all of the organisation's sealers see it.
    std::set<std::string> seen, reliable = available_nodes(context_, group_, *views.front().state);
    for (const GroupView& view : views) seen.insert(view.state->answering.begin(), view.state->answering.end());
    for (const std::string& id : seen)
      if (!own_.contains(id)) reliable.insert(id);
    for (const GroupView& view : views) {
      check_connections(view, seen);
      if (view.state->sealers.contains(view.state->node_id))
        std::erase_if(reliable, [&](const std::string& id) { return !view.state->answering.contains(id); });
    }
    check_margin(*views.front().state, reliable);
  }

 private:
  std::string name(const std::string& id) const { return names_.contains(id) ? names_.at(id) : id.substr(0, 16); }

  void report(bool is_up_to_others, const std::string& text) {
    (is_up_to_others && has_partners(context_) ? plan_.waiting : plan_.mismatches).push_back(group_ + ": " + text);
  }

  // Returns the views of the ready members, sealers first. Processes that are not ready are reported elsewhere.
  std::vector<GroupView> query_every_node() {
    std::vector<GroupView> views;
    for (const Process& process : context_.deployment.processes) {
      const ProcessState& state = context_.state_of(process);
      if (!process.runs_groups() || context_.is_removed(process) || !state.is_ready() || state.stands_by ||
          !lists_group(state, group_) || !state.groups.contains(group_) ||
          state.files.contains(group_status_file(group_)))
        continue;
      const GroupView view{&process, &state.groups.at(group_)};
      if (!view.state->error.empty())
        report(false, fmt::format("{} cannot be queried: {}", process.name, view.state->error));
      else if (view.has_member(view.state->node_id)) views.push_back(view);
    }
    std::ranges::stable_partition(
        views, [](const GroupView& view) { return view.state->sealers.contains(view.state->node_id); });
    return views;
  }

  // Request files omit observers, and an invited organisation does not have the files of the earlier members.
  void check_members(const GroupView& view, bool is_current) {
    std::set<std::string> members = view.state->observers;
    for (const auto& [id, weight] : view.state->sealers) members.insert(id);
    for (const auto& [node, request] : context_.local.unlisted_requests)
      if (members.erase(context_.node_id(node, group_)) > 0)
        report(false, fmt::format("{0} is still a member, but the file does not list it. Restore [node {0}] and its "
                                  "host, set its role to removed, and apply before you delete them",
                                  node));
    for (const std::string& id : members) {
      if (!is_current || names_.contains(id) || own_.contains(id) || context_.local.invitation) continue;
      if (!has_partners(context_))
        report(false, fmt::format("the member {0} is not in the file. Add its section, or remove it with `hanse "
                                  "proposal new DIR remove-node {1}`",
                                  name(id), id));
      else if (view.state->sealers.contains(id))
        report(true,
               fmt::format("the sealer {} is in no request file; get the other members' current files", name(id)));
    }
  }

  bool rejects(const Process& node, const std::string& id) const {
    Settings settings = settings_among(node.files);
    const std::string allowed = in_lower_case(settings["p2p.allow"]);
    return in_lower_case(settings["p2p.deny"]).contains(id) || (!allowed.empty() && !allowed.contains(id));
  }

  // Other organisations need not accept this organisation's observers.
  void check_connections(const GroupView& view, const std::set<std::string>& seen) {
    const GroupState& state = *view.state;
    for (const auto& [id, weight] : state.sealers) {
      const bool is_own = own_.contains(id);
      if (!seen.contains(id) || state.answering.contains(id) || rejects(*view.node, id)) continue;
      if (is_own ? context_.is_removed(*own_.at(id)) || rejects(*own_.at(id), state.node_id)
                 : !state.sealers.contains(state.node_id))
        continue;
      report(!is_own, fmt::format("{} is not connected to the sealer {}, although that node is up; see "
                                  "docs/operate/runbooks/deployment.md#a-group-has-no-margin",
                                  view.node->name, name(id)));
    }
  }

  void check_margin(const GroupState& view, const std::set<std::string>& reliable) {
    std::set<std::string> all;
    std::vector<std::string> missing;
    bool lacks_own = false, is_reported = false;  // An own node that is down or not ready is a finding already.
    for (const auto& [id, weight] : view.sealers) {
      all.insert(id);
      if (reliable.contains(id)) continue;
      missing.push_back(name(id));
      if (!own_.contains(id) || context_.is_removed(*own_.at(id))) continue;
      lacks_own = true;
      is_reported |= !context_.state_of(*own_.at(id)).is_ready();
    }
    const std::size_t spare = spare_sealers(view, reliable), intended = spare_sealers(view, all);
    if (spare >= intended) return;
    const std::string text = fmt::format(
        "it tolerates {} more failures instead of {}, because these sealers are down, not voting or not "
        "connected to all of yours: {}",
        spare, intended, fmt::join(missing, ", "));
    if (is_reported || !context_.options.needs_margin || (spare > 0 && !lacks_own))
      plan_.notes.push_back(group_ + ": " + text);
    else report(!lacks_own, text);
  }

  const Context& context_;
  const std::string group_;
  const std::map<std::string, std::string> names_;
  std::map<std::string, const Process*> own_;  // by node ID
  Plan& plan_;
};

void check_channel_margins(const Context& context, const Process& node, Plan& plan) {
  const ProcessState& state = context.state_of(node);
  for (const auto& [channel, count] : state.unavailable_consenters)
    if (count > 0 && state.channel_margins.contains(channel) && state.channel_margins.at(channel) == 0)
      (has_partners(context) ? plan.waiting : plan.mismatches)
          .push_back(fmt::format("channel {} tolerates no more failures: {} reports {} unavailable consenters", channel,
                                 node.name, count));
}

void check_pair(const Context& context, const Process& standby, Plan& plan) {
  const ProcessState &own = context.state_of(standby),
                     &other = context.state_of(*context.deployment.find_partner(standby));
  if (!own.is_ready() || !other.is_ready()) return;
  if (own.is_primary == other.is_primary || !own.is_in_sync || !other.is_in_sync)
    plan.mismatches.push_back(
        fmt::format("{} and {} are not a primary with a standby that could take over", standby.node, standby.name));
}

// The directory of a node that has left its groups gives no access, and is the operator's to keep.
void check_volumes(const Context& context, Plan& plan) {
  const std::string prefix = context.deployment.organisation + "-";
  for (const auto& [host, observed] : context.hosts)
    for (const auto& [directory, volume] : observed.state.other_volumes) {
      const std::string where = fmt::format("{}/{} on {}", observed.state.data_directory, directory, host);
      if (volume.is_running && volume.node_name.starts_with(prefix))
        plan.mismatches.push_back(where + " is running, but the file does not list it; stop it, or add its section");
      for (const Process* node : context.active_nodes())
        if (const std::string name = prefix + node->name;
            volume.has_keys && (volume.node_name == name || volume.node_name == name + "-standby"))
          plan.warnings.push_back(fmt::format("{} has a copy of the keys of {}; delete it", where, node->name));
    }
}

// Only a client's last credential counts, because the others are meant to expire.
void check_client_credentials(const Context& context, Plan& plan) {
  std::map<std::string, TimeMs> last_ms;
  const auto add = [&](const std::string& what, TimeMs until_ms) { last_ms[what] = std::max(last_ms[what], until_ms); };
  for (const Process& process : context.deployment.processes)
    if (const auto policy = context.is_removed(process) ? std::nullopt : policy_among(process.files))
      for (const auto& [name, client] : policy->clients)
        for (const auth::KeyEntry& key : client.keys)
          if (!client.is_revoked) add("API key of " + name, key.expires_ms);
  const std::set<std::string> deployed = deployed_certificate_names(context);
  if (context.local.issued.contains(kOrganisationCa))
    for (const IssuedCertificate& one : context.local.issued.at(kOrganisationCa))
      if (!deployed.contains(one.name)) add("certificate of " + one.name, one.valid_until_s * 1000);
  for (const auto& [what, until_ms] : last_ms)
    if (until_ms < context.options.now_ms + admin::kClientCredentialDaysMin * 86'400'000)
      plan.warnings.push_back(
          fmt::format("the {} is valid only until {}; replace or revoke it", what, utc_text(until_ms)));
}

}  // namespace

void check_facts(const Context& context, Plan& plan) {
  for (const std::string& group : context.group_ids()) GroupCheck(context, group, plan).run();
  for (const Process& process : context.deployment.processes) {
    if (context.is_removed(process)) continue;
    check_channel_margins(context, process, plan);
    if (process.kind == Kind::standby) check_pair(context, process, plan);
    for (const std::string& problem : context.state_of(process).problems)
      plan.warnings.push_back(fmt::format("{}: {}", process.name, problem));
  }
  check_volumes(context, plan);
  check_client_credentials(context, plan);
}

bool has_converged(const Plan& plan, Goal goal) {
  return plan.steps.empty() && plan.errors.empty() && plan.unknown.empty() && plan.unhealthy.empty() &&
         plan.waiting.empty() && plan.mismatches.empty() && (goal != Goal::apply || plan.drift.empty());
}

std::map<std::string, std::string> node_names(const LocalState& local) {
  std::map<std::string, std::string> names;
  const auto add = [&](const admin::NodeRequest& request, const std::string& name) {
    for (const admin::RequestedGroup& group : request.groups) names[to_hex(group.node)] = name;
  };
  for (const auto& [node, stored] : local.own_requests) add(stored.request, node);
  for (const auto& [node, request] : local.unlisted_requests) add(request, node);
  for (const auto& [organisation, requests] : local.requests)
    for (const admin::NodeRequest& request : requests) add(request, organisation + "/" + request.node);
  return names;
}

}  // namespace hanse::deploy
