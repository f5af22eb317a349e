// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/group_steps.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/chain/chain_assembly.hpp"
#include "admin/governance/group_founding.hpp"
#include "admin/governance/group_proposal.hpp"
#include "apps/deploy/agent/group_start.hpp"
#include "apps/deploy/agent/node_queries.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "apps/deploy/plan/steps/genesis_steps.hpp"
#include "base/hex.hpp"
#include "protocol/chain_name.hpp"
#include "protocol/release_window.hpp"

namespace hanse::deploy {
namespace {

// Returns the requests of the members' current sealers, as if they were for the new group.
std::vector<admin::SavedRequest> founding_requests(const Context& context, const AddedGroup& group,
                                                   const GroupState& with_keys) {
  std::vector<admin::NodeRequest> requests;
  for (const Process* node : context.active_nodes())
    if (node->role == Role::sealer && context.local.own_requests.contains(node->name))
      requests.push_back(context.local.own_requests.at(node->name).request);
  // While the CA is being replaced, only some of them may have been signed again.
  for (admin::NodeRequest& request : requests) request.authority = context.local.draft.authority;
  for (const std::string& member : group.members)
    if (context.local.requests.contains(member))
      std::ranges::copy(context.local.requests.at(member), std::back_inserter(requests));
  std::vector<admin::SavedRequest> saved;
  for (admin::NodeRequest& request : requests) {
    std::erase_if(request.groups, [&](const admin::RequestedGroup& one) { return one.id != group.key_group; });
    if (request.groups.empty() || !with_keys.sealers.contains(to_hex(request.groups.front().node))) continue;
    request.groups.front().id = group.id;
    std::string file = request_file(request.organisation);
    saved.push_back({std::move(file), std::move(request)});
  }
  return saved;
}

Result<Genesis> create_group_genesis(const Context& context, const AddedGroup& group, const admin::Invitation& chain,
                                     const GroupState& with_keys) {
  std::vector<admin::SavedRequest> requests = founding_requests(context, group, with_keys);
  std::vector<std::string> members = group.members;
  members.push_back(context.deployment.organisation);
  for (const std::string& member : members)
    if (std::ranges::count(requests, request_file(member), &admin::SavedRequest::file) == 0)
      return fail(Code::bad_config, "{} has no sealer in {}, or {} is out of date", member, group.key_group,
                  request_file(member));
  admin::ChainPlan settings = context.deployment.chain;
  settings.groups = {{group.id, group.suite}};
  settings.consensus.kind = group.consensus;
  settings.web3_chain_id = 0;
  Genesis genesis = TRY(admin::assemble(settings, std::move(requests))).chain.groups.front();
  genesis.config.chain_id = chain.groups.front().config.chain_id;
  if (settings.is_test_chain()) genesis.config.web3_chain_id = admin::web3_chain_id_for(settings.chain_id, group.id);
  // The members may still run the last release, so the group gets no later feature that the chain began without.
  for (const Genesis& earlier : chain.groups)
    for (const NamedFeature& one : kRecentFeatures)
      if (earlier.config.group_id == group.key_group && !one.is_chosen && !earlier.config.features.has(one.feature))
        genesis.config.features.bits &= ~(std::uint64_t{1} << std::to_underlying(one.feature));
  return Genesis::parse(genesis.to_text(), group.id);
}

// Returns nothing until all nodes have keys, and one of them reports who the sealers are.
Result<std::optional<Genesis>> proposed_genesis(const Context& context, const AddedGroup& group,
                                                const admin::Invitation& chain, Plan& plan) {
  if (!group.genesis.empty()) return TRY(Genesis::parse(group.genesis, "its genesis"));
  const std::string file = proposed_genesis_file(group.id);
  if (const Files& files = context.local.shared_files; files.contains(file))
    return TRY(Genesis::parse(files.at(file), file));
  const auto view = context.view_of(group.key_group);
  const auto has_request = [&](const Process* node) { return context.local.own_requests.contains(node->name); };
  if (!view || !std::ranges::all_of(context.active_nodes(), has_request)) return std::nullopt;
  auto genesis = TRY(create_group_genesis(context, group, chain, *view->state));
  share_file(context, file, genesis.to_text(), plan);
  return genesis;
}

Result<void> check_matches_section(const Context& context, const AddedGroup& group, const Genesis& genesis) {
  const GroupConfig& config = genesis.config;
  if (chain_name_of(config.chain_id) != context.deployment.chain.chain_id || config.group_id != group.id)
    return fail(Code::bad_config, "its genesis is for group {} of {}", config.group_id, config.chain_id);
  if (config.suite != group.suite || (group.genesis.empty() && consensus_of(config) != group.consensus))
    return fail(Code::bad_config, "suite or consensus differs from its genesis, which is permanent");
  if (group.genesis.empty()) return {};
  const std::string given = TRY(Genesis::parse(group.genesis, "its genesis")).to_text();
  if (const std::string difference = genesis_difference(given, genesis.to_text()); !difference.empty())
    return fail(Code::wrong_genesis, "the approved group has another genesis ({})", difference);
  return {};
}

void plan_approval(const Context& context, const AddedGroup& group, const std::optional<Genesis>& genesis, Plan& plan) {
  const admin::RequestedGroup& first = context.local.draft.groups.front();
  Step step{.action = Action::vote,
            .summary = fmt::format("vote in {} to create group {}", first.id, group.id),
            .obstacle = "no node is ready to send the vote",
            .path = saved_genesis_file(group.id),
            .group = first.id};
  if (const auto view = context.view_of(first.id); view && genesis) {
    const auto& proposals = view->state->open_proposals;
    const auto open =
        std::ranges::find(proposals, proposal_key(admin::founding_changes(*genesis)), &ProposalState::key);
    const std::string governor = to_hex(first.governor);
    if (open != proposals.end() && (open->voters.contains(governor) || !view->state->governors.contains(governor))) {
      plan.waiting.push_back(
          fmt::format("{0}: proposal {1} (to create group {2}) needs more votes; ask the other members to run `hanse "
                      "deploy vote {1}`",
                      first.id, open->id, group.id));
      return;
    }
    step.host = view->node->host;
    step.process = view->node->name;
    step.text = genesis->to_text();
    if (const Process* witness = context.witness_for(*view, first.id)) step.witness = witness->name;
    if (context.state_of(*view->node).is_ready()) step.obstacle.clear();
  }
  plan.steps.push_back(std::move(step));
}

// An interrupted step may have listed the group without starting it.
bool has_started_group(const ProcessState& state, const AddedGroup& group) {
  if (!lists_group(state, group.id)) return false;
  if (!state.is_running || state.is_primary || state.stands_by) return true;
  const auto responds = [&](const std::string& id) {
    return state.groups.contains(id) && state.groups.at(id).error.empty();
  };
  return !state.files.contains(kSiteJournalFile) && (responds(group.id) || !responds(group.key_group));
}

void plan_group_start(const Context& context, const AddedGroup& group, const Process& node, const Genesis* approved,
                      Plan& plan) {
  const ProcessState& state = context.state_of(node);
  const std::string id = state.groups.contains(group.id) ? state.groups.at(group.id).node_id : "";
  if (!id.empty() && id != context.node_id(node, group.id))
    block_process(
        node.name,
        fmt::format("{0} has another key in {1} than in {2}; delete [group {1}], which keeps the group as it is",
                    node.name, group.id, group.key_group),
        plan);
  if (has_started_group(state, group)) return;
  if (const Process* standby = context.deployment.find_partner(node);
      standby != nullptr && !lists_group(state, group.id))
    block_process(node.name,
                  fmt::format("{} cannot join {} while it has a standby. Delete [standby {}] and apply; then add a "
                              "standby with another name",
                              node.name, group.id, standby->name),
                  plan);
  Step step{.action = Action::join,
            .host = node.host,
            .process = node.name,
            .summary = "start group " + group.id,
            .text = approved != nullptr ? approved->to_text() : "",
            .group = group.key_group};
  if (approved == nullptr) step.obstacle = "the group must be approved first";
  else if (!state.is_installed() || !state.is_running || state.is_interrupted || state.is_primary || state.stands_by)
    step.obstacle = "earlier steps must finish first";
  plan.steps.push_back(std::move(step));
}

// Returns the genesis if it has been approved.
Result<std::optional<Genesis>> plan_group_genesis(const Context& context, const AddedGroup& group,
                                                  const admin::Invitation& chain, Plan& plan) {
  auto approved = TRY(find_known_genesis(context, group.id));
  const std::optional<Genesis> genesis = approved ? approved : TRY(proposed_genesis(context, group, chain, plan));
  if (genesis) {
    TRY(check_matches_section(context, group, *genesis));
    plan.notes.push_back(fmt::format("the fingerprint of {} is {}", group.id, admin::spoken_digest(*genesis)));
  }
  if (!approved) plan_approval(context, group, genesis, plan);
  if (!approved && !group.members.empty())
    plan.notes.push_back(fmt::format("send {} to {}", proposed_genesis_file(group.id), fmt::join(group.members, ", ")));
  if (approved && !context.local.shared_files.contains(saved_genesis_file(group.id)))
    share_file(context, saved_genesis_file(group.id), approved->to_text(), plan);
  return approved;
}

}  // namespace

void plan_added_groups(const Context& context, const std::optional<admin::Invitation>& chain, Plan& plan) {
  for (const AddedGroup& group : context.deployment.added_groups) {
    const auto approved =
        chain ? plan_group_genesis(context, group, *chain, plan) : Result<std::optional<Genesis>>(std::nullopt);
    if (!approved) {
      plan.errors.push_back(fmt::format("[group {}]: {}", group.id, approved.error().text));
      continue;
    }
    const std::optional<Genesis>& genesis = *approved;
    for (const Process* node : context.active_nodes())
      if (context.is_known(node->host)) plan_group_start(context, group, *node, genesis ? &*genesis : nullptr, plan);
  }
}

std::string proposed_genesis_file(const std::string& group) { return group + ".genesis"; }

}  // namespace hanse::deploy
