// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/node_queries.hpp"

#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "admin/governance/governance.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_problems.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "keys/device/device_key.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::deploy {
namespace {

constexpr std::uint64_t kProposalsInspected = 20;

Result<net::ServerUrl> find_native_url(const Result<node::NodeConfig>& config) {
  if (!config) return pass(config);
  auto url = admin::native_url(*config);
  if (!url) return fail(Code::unreachable, "the node has no native port");
  return std::move(*url);
}

// Sets only `node_id` and `key_uri`.
Result<GroupState> read_node_key(const std::string& directory, const std::string& group) {
  const std::string file = node::group_in(group, directory + "/groups/" + group).key_file;
  if (!node::path_exists(file)) return GroupState();
  const auto key = TRY(load_key_file(file));
  return GroupState{.node_id = to_hex(key.public_key), .key_uri = key.device ? key.device->reference().uri_text() : ""};
}

Result<void> query_committee(const net::ServerUrl& url, const std::string& id, GroupState& group) {
  const auto client = TRY(client::connect_native(url, id, client::IfStale::read_local_head));
  if (!TRY(admin::is_governed(*client))) return {};
  const auto committee = TRY(admin::ask_committee(*client));
  for (const Governor& governor : committee.governors) group.governors.insert(to_hex(governor.account));
  const auto count = TRY(admin::ask_proposal_count(*client));
  for (std::uint64_t number = count; number > 0 && number + kProposalsInspected > count; --number) {
    const auto proposal = TRY(admin::ask_proposal(*client, committee, number)).proposal;
    if (proposal.status != admin::ProposalStatus::open) continue;
    ProposalState open{.id = number, .key = proposal_key(proposal.changes()), .text = admin::words_of(proposal)};
    for (const precompiled::CommitteeVote& vote : proposal.votes) open.voters.insert(to_hex(vote.governor));
    group.open_proposals.push_back(std::move(open));
  }
  return {};
}

Result<void> query_peer_blocks(const net::ServerUrl& url, const std::string& id, GroupState& group) {
  using Json = nlohmann::json;
  const auto text = TRY(sdk::JsonRpcClient(url).call("getSyncStatus", Json::array({id, ""}).dump()));
  try {
    const Json status = Json::parse(Json::parse(text).get<std::string>());
    for (const Json& peer : status.at("peers"))
      group.peer_blocks[peer.at("nodeID").get<std::string>()] = peer.at("blockNumber").get<std::int64_t>();
  } catch (const Json::exception& error) {
    return fail(Code::bad_encoding, "unexpected response to getSyncStatus: {}", error.what());
  }
  return {};
}

Result<GroupState> query_group(const net::ServerUrl& url, const std::string& id, const std::string& node_id) {
  const auto status = TRY(admin::ask_status(url, id));
  const auto members = TRY(admin::ask_members(url, id));
  GroupState group{
      .node_id = node_id, .block = status.block_number, .consensus = std::string(name_of(status.consensus))};
  group.leads = status.leader < members.sealers.size() && to_hex(members.sealers[status.leader].node) == node_id;
  for (const Sealer& sealer : members.sealers) group.sealers[to_hex(sealer.node)] = sealer.weight;
  for (const NodeId& node : members.voting.working) group.working.insert(to_hex(node));
  for (const NodeId& node : members.observers) group.observers.insert(to_hex(node));
  for (const NodeId& node : members.answering) group.answering.insert(to_hex(node));
  TRY(query_peer_blocks(url, id, group));
  TRY(query_committee(url, id, group));
  return group;
}

}  // namespace

Result<void> observe_node(const std::string& directory, const std::vector<std::string>& groups, ProcessState& state) {
  const auto config =
      state.is_running ? node::load_node_config(directory) : fail(Code::unreachable, "the node is not running");
  const auto url = find_native_url(config);
  for (const std::string& id : groups) {
    const auto key = TRY(read_node_key(directory, id));
    auto group = url ? query_group(*url, id, key.node_id) : pass(url);
    state.groups[id] = group ? std::move(*group) : GroupState{.node_id = key.node_id, .error = group.error().text};
    state.groups[id].key_uri = key.key_uri;
  }
  if (!config) return {};
  for (const admin::NodeProblem& problem :
       admin::ask_problems(config->rpc).value_or(std::vector<admin::NodeProblem>())) {
    state.problems.push_back(problem.text);
    if (problem.subject == port::kRejectedFiles) state.rejection = problem.text;
  }
  return {};
}

Result<std::string> call_node(const std::string& directory, const CallRequest& request) {
  const auto url = TRY(find_native_url(node::load_node_config(directory)));
  return sdk::JsonRpcClient(url).call(request.method, request.params);
}

std::string proposal_key(const std::vector<precompiled::ProposedChange>& changes) {
  std::string key;
  for (const precompiled::ProposedChange& change : changes) key += to_hex(tars::encode(change)) + ";";
  return content_digest(key);
}

}  // namespace hanse::deploy
