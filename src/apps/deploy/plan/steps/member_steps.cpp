// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/member_steps.hpp"

#include <algorithm>

#include "admin/governance/proposal_changes.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "base/hex.hpp"

namespace hanse::deploy {
namespace {

constexpr std::int64_t kLagBlocksMax = 100;

struct WantedMember {
  std::string name, id;  // The ID is empty until the node has keys.
  Role role = Role::sealer;
  std::optional<Weight> weight;  // It is unset for another organisation's node, which may have any weight.
};

struct SealerChange {
  admin::Sealers next;   // The sealers if the proposal passed now.
  std::string forecast;  // Describes the change, assuming that the earlier proposals of the plan have passed.
};

class MemberPlanner {
 public:
  MemberPlanner(const Context& context, const admin::RequestedGroup& own, const GroupView& view, Plan& plan)
      : context_(context),
        group_(own.id),
        governor_(to_hex(own.governor)),
        view_(view),
        state_(*view.state),
        forecast_(state_),
        plan_(plan) {}

  void plan_node(const WantedMember& node) {
    const bool is_member = view_.has_member(node.id), seals = state_.sealers.contains(node.id);
    if (node.role == Role::removed) {
      if (is_member) vote("remove " + node.name, {"remove-node", node.id}, reweight(node, 0), removal_obstacle(node));
      return;
    }
    if (!is_member || (seals && node.role == Role::observer))
      vote(fmt::format("make {} an observer", node.name), {"node", node.id, "0"}, reweight(node, 0),
           node.id.empty() ? "earlier steps must finish first" : "");
    if (node.role != Role::sealer ||
        (seals && node.weight.value_or(state_.sealers.at(node.id)) == state_.sealers.at(node.id)))
      return;
    const Weight weight = node.weight.value_or(1);
    const bool is_caught_up = is_member && (seals || has_caught_up(node.id));
    if (!is_caught_up && !node.weight) wait(fmt::format("{} has to start and catch up", node.name));
    vote(fmt::format("make {} a sealer of weight {}", node.name, weight), {"node", node.id, std::to_string(weight)},
         reweight(node, weight), is_caught_up ? "" : "the node has to catch up as an observer first");
  }

  // An organisation gets its vote once all its nodes seal, and loses it when it is removed.
  void plan_governor(const Member& member, const std::string& account, bool all_seal) {
    const bool governs = state_.governors.contains(account);
    if (member.role == Role::sealer && !governs)
      vote(fmt::format("give {} a vote", member.name), {"governor", "0x" + account, "1"}, std::nullopt,
           all_seal ? "" : "the organisation's nodes have to be sealers first");
    if (member.role == Role::removed && governs)
      vote(fmt::format("withdraw the vote of {}", member.name), {"governor", "0x" + account, "0"}, std::nullopt);
  }

 private:
  // Replacing a node must not lower the fault tolerance in between.
  std::string removal_obstacle(const WantedMember& leaving) const {
    if (!leaving.weight || context_.accepts(Risk::outage)) return "";
    for (const Process* node : context_.active_nodes())
      if (node->role == Role::sealer && !state_.sealers.contains(context_.node_id(*node, group_)))
        return node->name + " has to become a sealer first";
    return "";
  }

  bool has_caught_up(const std::string& id) const {
    const auto block = state_.peer_blocks.find(id);
    return available_nodes(context_, group_, state_).contains(id) &&
           (id == state_.node_id ||
            (block != state_.peer_blocks.end() && block->second + kLagBlocksMax >= state_.block));
  }

  // Returns nothing if the sealers stay the same.
  std::optional<SealerChange> reweight(const WantedMember& node, Weight weight) {
    const auto apply = [&](GroupState& group) {
      const std::string& key = node.id.empty() ? node.name : node.id;
      group.sealers.erase(key);
      if (weight > 0) group.sealers[key] = weight;
      return sealers_of(group);
    };
    GroupState now = state_;
    const admin::Sealers next = apply(now);
    if (next == sealers_of(state_)) return std::nullopt;
    const admin::Sealers before = sealers_of(forecast_);
    return SealerChange{next, admin::change_text(before, apply(forecast_), voting_of(state_))};
  }

  void wait(const std::string& text) { plan_.waiting.push_back(group_ + ": " + text); }

  const ProposalState* find_own_open_proposal(const std::vector<std::string>& proposal) const {
    const auto changes = admin::read_changes(proposal);
    if (!changes) return nullptr;
    const auto open = std::ranges::find(state_.open_proposals, proposal_key(*changes), &ProposalState::key);
    return open != state_.open_proposals.end() && open->voters.contains(governor_) ? &*open : nullptr;
  }

  void vote(const std::string& what, std::vector<std::string> proposal, const std::optional<SealerChange>& change,
            const std::string& obstacle = "") {
    if (!state_.governors.contains(governor_)) {
      wait(state_.governors.empty() ? "there is no committee that could vote to " + what + "; run `hanse committee new`"
                                    : "the members have to vote to " + what);
      return;
    }
    if (const ProposalState* open = find_own_open_proposal(proposal)) {
      wait(fmt::format("proposal {0} (to {1}) needs more votes; ask the other members to run `hanse deploy vote {0}`",
                       open->id, what));
      return;
    }
    Step step{.action = Action::vote,
              .host = view_.node->host,
              .process = view_.node->name,
              .summary = fmt::format("vote in {} to {}", group_, what),
              .obstacle = obstacle,
              .group = group_,
              .proposal = std::move(proposal)};
    if (const Process* witness = context_.witness_for(view_, group_)) step.witness = witness->name;
    if (obstacle.empty() && !context_.state_of(*view_.node).is_ready())
      step.obstacle = "no node is ready to send the vote";
    if (change) guard_quorum(*change, step);
    plan_.steps.push_back(std::move(step));
  }

  void guard_quorum(const SealerChange& change, Step& step) const {
    step.details.push_back(change.forecast);
    const auto reason =
        admin::standstill(change.next, node_ids_of(available_nodes(context_, group_, state_)), voting_of(state_));
    if (reason && step.obstacle.empty())
      refuse(context_, step, fmt::format("{} would lose its quorum: {}", group_, *reason), Risk::outage);
  }

  const Context& context_;
  const std::string group_, governor_;
  const GroupView view_;
  const GroupState& state_;
  GroupState forecast_;
  Plan& plan_;
};

void plan_organisation(const Context& context, const Member& member, const std::string& group, const GroupView& view,
                       MemberPlanner& planner) {
  std::string account;
  bool all_seal = true;
  for (const admin::NodeRequest& request : context.local.requests.at(member.name)) {
    const auto requested = std::ranges::find(request.groups, group, &admin::RequestedGroup::id);
    if (requested == request.groups.end()) continue;
    // Once admitted, an organisation proposes changes to its own nodes, and its request file may be out of date.
    if (member.role == Role::sealer && view.state->governors.contains(to_hex(requested->governor))) return;
    planner.plan_node({fmt::format("{} of {}", request.node, member.name), to_hex(requested->node), member.role, {}});
    all_seal = all_seal && view.state->sealers.contains(to_hex(requested->node));
    account = to_hex(requested->governor);
  }
  if (!account.empty()) planner.plan_governor(member, account, all_seal);
}

// Admits the new nodes of a member that has lost its last one. They propose the remaining changes themselves. The
// request is void once the lost nodes have left, so an old copy of the file cannot bring back a node that has retired.
void sponsor_nodes(const Context& context, const std::string& organisation, const std::string& group,
                   const GroupView& view, MemberPlanner& planner) {
  const auto& members = context.deployment.members;
  const auto member = std::ranges::find(members, organisation, &Member::name);
  const auto is_lost = [&](const std::string& id) {
    return view.has_member(id) && !view.state->answering.contains(id);
  };
  if ((member != members.end() && member->role != Role::sealer) ||
      std::ranges::none_of(context.local.lost_nodes.at(organisation), is_lost))
    return;
  for (const admin::NodeRequest& request : context.local.requests.at(organisation))
    for (const admin::RequestedGroup& requested : request.groups)
      if (const std::string id = to_hex(requested.node);
          requested.id == group && view.state->governors.contains(to_hex(requested.governor)) && !view.has_member(id))
        planner.plan_node({fmt::format("{} of {}", request.node, organisation), id, Role::observer, {}});
}

// Returns the groups of [chain], and then the added ones.
std::vector<admin::RequestedGroup> managed_groups(const Context& context) {
  const std::vector<admin::RequestedGroup>& founded = context.local.draft.groups;
  std::vector<admin::RequestedGroup> groups = founded;
  for (const AddedGroup& added : context.deployment.added_groups) {
    groups.push_back(*std::ranges::find(founded, added.key_group, &admin::RequestedGroup::id));
    groups.back().id = added.id;
  }
  return groups;
}

// An added group admits only the organisations that its section lists, and loses those that leave the chain.
void plan_added_group_members(const Context& context, const AddedGroup& group, const GroupView& view,
                              MemberPlanner& planner) {
  for (const auto& [name, requests] : context.local.requests) {
    const auto& members = context.deployment.members;
    const auto listed = std::ranges::find(members, name, &Member::name);
    const Member member = listed != members.end() ? *listed : Member{name, Role::sealer};
    if (member.role == Role::removed || std::ranges::count(group.members, name) > 0)
      plan_organisation(context, member, group.key_group, view, planner);
  }
}

// Returns what other organisations have to do before the node can be ready, or an empty string.
std::string outside_dependency(const Context& context, const Process& node) {
  for (const admin::RequestedGroup& group : managed_groups(context)) {
    const auto view = context.view_of(group.id);
    if (!view) continue;
    if (!view->has_member(context.node_id(node, group.id))) return "it has not been admitted to " + group.id;
    std::set<std::string> reachable = view->state->answering;
    for (const Process& own : context.deployment.processes)
      if (own.kind == Kind::node) reachable.insert(context.node_id(own, group.id));
    if (const auto reason =
            admin::standstill(sealers_of(*view->state), node_ids_of(reachable), voting_of(*view->state)))
      return fmt::format("{} needs the nodes of other members: {}", group.id, *reason);
  }
  return "";
}

}  // namespace

void plan_membership(const Context& context, Plan& plan) {
  for (const admin::RequestedGroup& group : managed_groups(context)) {
    const auto view = context.view_of(group.id);
    if (!view) continue;
    MemberPlanner planner(context, group, *view, plan);
    for (const bool removes : {false, true})
      for (const Process& node : context.deployment.processes)
        if (node.kind == Kind::node && (node.role == Role::removed) == removes)
          planner.plan_node({node.name, context.node_id(node, group.id), node.role, node.weight});
    if (const AddedGroup* added = context.deployment.find_added_group(group.id)) {
      plan_added_group_members(context, *added, *view, planner);
      continue;
    }
    for (const Member& member : context.deployment.members)
      plan_organisation(context, member, group.id, *view, planner);
    for (const auto& [organisation, ids] : context.local.lost_nodes)
      sponsor_nodes(context, organisation, group.id, *view, planner);
    if ((!context.local.requests.empty() || context.local.invitation) && needs_sponsor(context, group.id))
      plan.waiting.push_back(
          fmt::format("{}: send {} to the other members, whose `hanse deploy apply` then votes to admit your new node",
                      group.id, request_file(context.deployment.organisation)));
  }
}

void report_readiness(const Context& context, Plan& plan) {
  for (const Process& process : context.deployment.processes) {
    const ProcessState& state = context.state_of(process);
    if (!state.is_running || state.is_ready() || context.is_removed(process)) continue;
    const Process* node = context.deployment.find_process(process.node);
    const std::string dependency = node != nullptr ? outside_dependency(context, *node) : "";
    if (dependency.empty()) plan.unhealthy.push_back(fmt::format("{} is not ready: {}", process.name, state.not_ready));
    else plan.waiting.push_back(fmt::format("{} is not ready, because {}", process.name, dependency));
  }
}

}  // namespace hanse::deploy
