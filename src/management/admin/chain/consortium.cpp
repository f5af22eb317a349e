// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/chain/consortium.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "keys/key_file.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

// The chain that the own nodes are for.
Result<void> plan_for_own_nodes(const std::vector<LocalNode>& nodes, ChainPlan& plan) {
  const node::NodeConfig& first = nodes.front().config;
  plan.chain_id = first.chain_id;
  for (const node::GroupFolder& group : first.groups) {
    const auto key = load_key_file(group.key_file);
    if (!key) return pass(key);
    plan.groups.push_back({group.id, key->suite});
  }
  return {};
}

Result<void> check_own_nodes(const std::vector<LocalNode>& nodes, const Invitation& chain) {
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups) {
      const auto key = load_key_file(group.key_file);
      if (!key) return pass(key);
      const auto genesis =
          std::ranges::find(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; });
      if (genesis == chain.groups.end() || !is_member(genesis->config, key->public_key))
        return fail(Code::bad_config, "the request of {} is missing among these: it would have no part in group {}",
                    node.config.name, group.id);
    }
  return {};
}

// Where an organisation's nodes are, as far as their requests lie in the folder or are the one that was named.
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
  if (const auto written = write_organisation(folder, name, suites); !written) return pass(written);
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
  for (const std::string& file : options.key_files) {
    KeyPair key = TRY(load_key_file(file));
    keys.push_back(std::move(key));
  }
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const TimeMs now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  const auto files = TRY(request_node(organisation, options.plan, options.host, now_ms, keys, options.first_index));
  const auto requests = TRY(load_requests({files.request_file}));
  return OrganisationNode{files, requests.front().request};
}

Result<AssembledChain> assemble_chain(const AssembleRequest& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  auto requests = load_requests(options.requests);
  if (!requests) return pass(requests);
  ChainPlan plan = options.plan;
  plan.governed = !options.open && !plan.fund_test_accounts;
  if (const auto planned = plan_for_own_nodes(*nodes, plan); !planned) return pass(planned);
  const auto assembly = assemble(std::move(plan), std::move(*requests));
  if (!assembly) return pass(assembly);
  if (const auto good = check_own_nodes(*nodes, assembly->chain); !good) return pass(good);
  const auto entered = enter_chain(options.folder, assembly->chain, options.force);
  if (!entered) return pass(entered);
  return AssembledChain{*assembly, *entered};
}

Result<Invitation> write_invitation(const std::string& folder, const std::vector<std::string>& groups,
                                    const std::string& file) {
  auto chain = invite(folder, groups);
  if (!chain) return pass(chain);
  if (auto written = write_small_file(file, to_text(*chain), kPublicMode); !written) return pass(written);
  return chain;
}

Result<JoinedChain> join_chain(const std::string& folder, const std::string& file, bool force) {
  const auto saved = read_small_file(file);
  if (!saved) return pass(saved);
  const auto chain = read_invitation(*saved, file);
  if (!chain) return pass(chain);
  const auto entered = enter_chain(folder, *chain, force);
  if (!entered) return pass(entered);
  return JoinedChain{*chain, *entered};
}

Result<TrustedOrganisation> trust_organisation(const OrganisationTrustRequest& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  const auto requests = load_requests({options.who});
  if (!requests) return pass(requests);
  const NodeRequest& newcomer = requests->front().request;
  if (newcomer.chain_id != nodes->front().config.chain_id)
    return fail(Code::bad_config, "{} is for chain {}, and this is {}", options.who, newcomer.chain_id,
                nodes->front().config.chain_id);
  const auto trusted = trust(options.folder, newcomer);
  if (!trusted) return pass(trusted);
  return TrustedOrganisation{newcomer, *nodes, *trusted};
}

Result<DistrustedOrganisation> distrust_organisation(const OrganisationTrustRequest& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  std::string organisation = options.who;
  std::error_code failed;
  if (std::filesystem::is_regular_file(options.who, failed)) {
    const auto requests = load_requests({options.who});
    if (!requests) return pass(requests);
    organisation = requests->front().request.organisation;
  }
  const auto done = distrust(options.folder, organisation, addresses_of(organisation, options), options.force);
  if (!done) return pass(done);
  return DistrustedOrganisation{organisation, *nodes, *done};
}

}  // namespace hanse::admin
