// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/consortium.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "keys/key_file.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

// Copies the chain id and the groups of the local nodes into `plan`.
Result<void> plan_for_own_nodes(const std::vector<LocalNode>& nodes, ChainPlan& plan) {
  const node::NodeConfig& first = nodes.front().config;
  plan.chain_id = first.chain_id;
  for (const node::GroupFolder& group : first.groups) {
    const auto key = TRY(load_key_file(group.key_file));
    plan.groups.push_back({group.id, key.suite});
  }
  return {};
}

Result<void> check_own_nodes(const std::vector<LocalNode>& nodes, const Invitation& chain) {
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups) {
      const auto key = TRY(load_key_file(group.key_file));
      const auto genesis =
          std::ranges::find(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; });
      if (genesis == chain.groups.end() || !is_member(genesis->config, key.public_key))
        return fail(Code::bad_config,
                    "the request file for {} is missing, so the node would not be a member of group {}",
                    node.config.name, group.id);
    }
  return {};
}

// Returns the organisation's node addresses from the named request and the requests in the directory.
std::vector<std::string> addresses_of(const std::string& organisation, const OrganisationTrustRequest& options) {
  std::vector<std::string> files{options.who}, addresses;
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(options.folder, failed))
    if (entry.path().extension() == ".request") files.push_back(entry.path().string());
  for (const std::string& file : files)
    if (const auto read = load_requests({file}); read && read->front().request.organisation == organisation)
      addresses.push_back(read->front().request.address);
  return addresses;
}

}  // namespace

Result<std::vector<OrganisationGovernor>> create_organisation(const std::string& folder, const std::string& name,
                                                              bool sm) {
  std::vector<Suite> suites{Suite::standard};
  if (sm) suites.push_back(Suite::sm);
  TRY(write_organisation(folder, name, suites));
  std::vector<OrganisationGovernor> governors;
  for (const Suite suite : suites) {
    const std::string file = folder + "/" + governor_file(suite);
    const KeyPair key = TRY(load_key_file(file));
    governors.push_back({suite, address_of(suite, key.public_key), file});
  }
  return governors;
}

Result<OrganisationNode> create_organisation_node(const Organisation& organisation,
                                                  const OrganisationNodeRequest& options) {
  std::vector<KeyPair> keys;
  keys.reserve(options.key_files.size());
  for (const std::string& file : options.key_files) keys.push_back(TRY(load_key_file(file)));
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const TimeMs now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  const auto files = TRY(request_node(organisation, options.plan, options.host, now_ms, keys, options.first_index));
  const auto requests = TRY(load_requests({files.request_file}));
  return OrganisationNode{files, requests.front().request};
}

Result<AssembledChain> assemble_chain(const AssembleRequest& options) {
  const auto nodes = TRY(load_nodes(options.folder));
  auto requests = TRY(load_requests(options.requests));
  ChainPlan plan = options.plan;
  plan.governed = !options.open && !plan.fund_test_accounts;
  TRY(plan_for_own_nodes(nodes, plan));
  const auto assembly = TRY(assemble(std::move(plan), std::move(requests)));
  TRY(check_own_nodes(nodes, assembly.chain));
  const auto entered = TRY(enter_chain(options.folder, assembly.chain, options.accepted, assembly.nodes));
  return AssembledChain{assembly, entered};
}

Result<Invitation> write_invitation(const std::string& folder, const std::vector<std::string>& groups,
                                    const std::string& file, const std::vector<std::string>& peers) {
  auto chain = TRY(invite(folder, groups, peers));
  TRY(write_small_file(file, to_text(chain), kPublicMode));
  return chain;
}

Result<JoinedChain> join_chain(const std::string& folder, const std::string& file, Risks accepted) {
  const auto saved = TRY(read_small_file(file));
  const auto chain = TRY(read_invitation(saved, file));
  const auto entered = TRY(enter_chain(folder, chain, accepted));
  return JoinedChain{chain, entered};
}

Result<TrustedOrganisation> trust_organisation(const OrganisationTrustRequest& options) {
  const auto nodes = TRY(load_nodes(options.folder));
  const auto requests = TRY(load_requests({options.who}));
  const NodeRequest& newcomer = requests.front().request;
  if (newcomer.chain_id != nodes.front().config.chain_id)
    return fail(Code::bad_config, "{} is for chain {}, not {}", options.who, newcomer.chain_id,
                nodes.front().config.chain_id);
  const auto trusted = TRY(trust(options.folder, newcomer));
  return TrustedOrganisation{newcomer, nodes, trusted};
}

Result<DistrustedOrganisation> distrust_organisation(const OrganisationTrustRequest& options) {
  const auto nodes = TRY(load_nodes(options.folder));
  std::string organisation = options.who;
  std::error_code failed;
  if (std::filesystem::is_regular_file(options.who, failed)) {
    const auto requests = TRY(load_requests({options.who}));
    organisation = requests.front().request.organisation;
  }
  const auto done = TRY(distrust(options.folder, organisation, addresses_of(organisation, options), options.accepted));
  return DistrustedOrganisation{organisation, nodes, done};
}

}  // namespace hanse::admin
