// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/genesis_steps.hpp"

#include <algorithm>

#include "admin/chain/chain_assembly.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::deploy {
namespace {

struct GenesisCopy {
  std::string source, text;
};

// Returns the copies in order of precedence. A file that was edited by hand is drift, and is left out.
std::vector<GenesisCopy> known_copies(const Context& context, const std::string& group) {
  std::vector<GenesisCopy> copies;
  const std::string saved = saved_genesis_file(group), path = genesis_file(group);
  if (context.local.shared_files.contains(saved)) copies.push_back({saved, context.local.shared_files.at(saved)});
  for (const Process* node : context.active_nodes()) {
    const ProcessState& state = context.state_of(*node);
    if (!state.files.contains(path)) continue;
    const auto applied = state.record.digests.find(path);
    if (applied == state.record.digests.end() || applied->second == content_digest(state.files.at(path)))
      copies.push_back({node->name, state.files.at(path)});
  }
  if (context.local.invitation)
    for (const Genesis& genesis : context.local.invitation->groups)
      if (genesis.config.group_id == group) copies.push_back({context.deployment.invitation, genesis.to_text()});
  return copies;
}

Result<Genesis> agreed_genesis(const std::vector<GenesisCopy>& copies, const std::string& group) {
  auto first = TRY(Genesis::parse(copies.front().text, copies.front().source));
  for (const GenesisCopy& copy : copies) {
    const auto other = TRY(Genesis::parse(copy.text, copy.source));
    if (const auto difference = genesis_difference(other.to_text(), first.to_text()); !difference.empty())
      return fail(
          Code::wrong_genesis,
          "{} has a different genesis for {} than {} ({}); see docs/operate/deploy.md#if-the-fingerprints-differ",
          copy.source, group, copies.front().source, difference);
  }
  return first;
}

Result<std::vector<Genesis>> found_chain(const Context& context, std::vector<admin::NodeRequest> requests) {
  if (std::ranges::count(context.active_nodes(), Role::sealer, &Process::role) == 0)
    return fail(Code::bad_config, "a founding organisation needs at least one node whose role is sealer");
  for (const std::string& founder : context.deployment.founders)
    std::ranges::copy(context.local.requests.at(founder), std::back_inserter(requests));
  std::vector<admin::SavedRequest> saved;
  saved.reserve(requests.size());
  for (admin::NodeRequest& request : requests)
    saved.push_back({request_file(request.organisation), std::move(request)});
  return TRY(admin::assemble(context.deployment.chain, std::move(saved))).chain.groups;
}

Result<std::vector<Genesis>> choose_geneses(const Context& context,
                                            const std::optional<std::vector<admin::NodeRequest>>& own) {
  const Deployment& deployment = context.deployment;
  std::vector<Genesis> geneses;
  std::string missing;
  for (const admin::GroupPlan& group : deployment.chain.groups) {
    const std::vector<GenesisCopy> copies = known_copies(context, group.id);
    if (copies.empty()) missing = group.id;
    else geneses.push_back(TRY(agreed_genesis(copies, group.id)));
  }
  if (missing.empty()) return geneses;
  if (context.local.invitation)
    return fail(Code::bad_config, "[chain] groups: the invitation has no group {}", missing);
  const auto is_known = [&](const Process& process) {
    return process.kind != Kind::node || context.is_known(process.host);
  };
  if (!std::ranges::all_of(deployment.processes, is_known)) return std::vector<Genesis>();
  const auto is_installed = [&](const Process& process) {
    return process.kind == Kind::node && context.state_of(process).is_installed();
  };
  if (std::ranges::any_of(deployment.processes, is_installed))
    return fail(Code::bad_config,
                "[chain] groups: the chain has no group {0}; to add it, write a [group {0}] section instead", missing);
  if (std::ranges::any_of(deployment.processes, &Process::must_exist)) return std::vector<Genesis>();
  return own ? found_chain(context, *own) : std::vector<Genesis>();
}

// Returns the key of [chain] that contradicts the genesis, or null.
const char* contradicting_key(const Deployment& deployment, const admin::GroupPlan& group, const Genesis& genesis) {
  const admin::ChainPlan& chain = deployment.chain;
  const GroupConfig& config = genesis.config;
  if (chain_name_of(config.chain_id) != chain.chain_id) return "id";
  if (config.suite != group.suite) return "groups";
  if (!deployment.invitation.empty()) return nullptr;
  if (consensus_of(config) != chain.consensus.kind) return "consensus";
  if (config.features.has(Feature::native_rules) != chain.native_rules) return "native_rules";
  if (chain.fund_test_accounts && genesis.balances.empty() && !genesis.imported) return "fund_test_accounts";
  if (chain.groups.size() == 1 && chain.web3_chain_id != 0 && config.web3_chain_id != chain.web3_chain_id)
    return "web3_chain_id";
  return nullptr;
}

}  // namespace

Result<std::vector<Genesis>> plan_geneses(const Context& context,
                                          const std::optional<std::vector<admin::NodeRequest>>& own, Plan& plan) {
  auto geneses = TRY(choose_geneses(context, own));
  for (std::size_t i = 0; i < geneses.size(); ++i) {
    const admin::GroupPlan& group = context.deployment.chain.groups.at(i);
    if (const char* key = contradicting_key(context.deployment, group, geneses[i]))
      return fail(Code::bad_config,
                  "[chain] {} differs from the genesis of {}, which is permanent; restore the setting", key, group.id);
    if (!context.local.shared_files.contains(saved_genesis_file(group.id)))
      share_file(context, saved_genesis_file(group.id), geneses[i].to_text(), plan);
  }
  return geneses;
}

Result<std::optional<Genesis>> find_known_genesis(const Context& context, const std::string& group) {
  const std::vector<GenesisCopy> copies = known_copies(context, group);
  if (copies.empty()) return std::nullopt;
  return TRY(agreed_genesis(copies, group));
}

std::string saved_genesis_file(const std::string& group) { return "genesis/" + group; }

}  // namespace hanse::deploy
