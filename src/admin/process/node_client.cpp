// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/node_client.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "access/sdk/rejection.hpp"
#include "admin/layout/local_access.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_pair.hpp"
#include "base/hex.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "keys/key_file.hpp"
#include "net/client/credential_settings.hpp"
#include "node/config/group_status.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

using Json = nlohmann::json;

constexpr std::uint32_t kAnswerWithinMs = 2'000;    // a node on this machine that takes longer hangs

std::optional<std::string> url_of(const rpc::RpcConfig& config, const std::optional<std::uint16_t>& port,
                                  bool is_plain) {
  if (!port) return std::nullopt;
  return local_url(config, *port, is_plain);
}

Result<Json> ask(sdk::JsonRpcClient& rpc, std::string_view method, const Json& params) {
  auto text = TRY(rpc.call(method, params.dump()));
  Json value = Json::parse(text, nullptr, false);
  if (value.is_discarded()) return fail(Code::bad_encoding, "{}: the response to {} is not JSON", rpc.url(), method);
  return value;
}

// Members of another type than expected read as empty: a node of another version is shown, not a reason to fail.
template <class T>
T member(const Json& object, const char* key) {
  if (!object.is_object() || !object.contains(key)) return {};
  const Json& value = object[key];
  if constexpr (std::is_same_v<T, std::string>) return value.is_string() ? value.get<T>() : T{};
  else return value.is_number_integer() ? value.get<T>() : T{};
}

NodeId node_in(const Json& text) {
  const auto id = fixed_from_hex<NodeId::kSize>(text.is_string() ? text.get<std::string>() : "");
  return id.value_or(NodeId{});
}

// A node that has joined by snapshot knows its last block only by the hash, until the next one comes.
bool add_snapshot_block(sdk::JsonRpcClient& rpc, const std::string& group_id, NodeStatus& status) {
  const auto sync = ask(rpc, "getSyncStatus", Json::array({group_id, ""}));
  if (!sync || !sync->is_string()) return false;
  const Json fields = Json::parse(sync->get<std::string>(), nullptr, false);
  if (member<BlockNumber>(fields, "archivedBlockNumber") <= status.block_number) return false;
  status.block_number = member<BlockNumber>(fields, "blockNumber");
  status.block_hash = "0x" + member<std::string>(fields, "latestHash");
  return true;
}

Result<void> add_block(sdk::JsonRpcClient& rpc, const std::string& group_id, NodeStatus& status) {
  const auto block = ask(rpc, "getBlockByNumber", Json::array({group_id, "", status.block_number, true, true}));
  if (!block) return add_snapshot_block(rpc, group_id, status) ? Result<void>() : pass(block);
  status.block_hash = member<std::string>(*block, "hash");
  status.state_root = member<std::string>(*block, "stateRoot");
  return {};
}

// Returns an object. FISCO BCOS sends it as a string that contains JSON.
Result<Json> ask_consensus_status(sdk::JsonRpcClient& rpc, const std::string& group_id) {
  const auto status = TRY(ask(rpc, "getConsensusStatus", Json::array({group_id, ""})));
  const Json fields = status.is_string() ? Json::parse(status.get<std::string>(), nullptr, false) : status;
  return fields.is_object() ? fields : Json::object();
}

Result<void> add_sealers(const Result<Json>& list, Sealers& sealers) {
  if (!list) return pass(list);
  for (const Json& one : *list)
    sealers.push_back(
        {node_in(one.value("nodeID", Json())), member<Weight>(one, "weight"), member<Weight>(one, "termWeight")});
  return {};
}

// The working sealers and the candidates are two answers. They are asked for again if a rotation came in between.
Result<void> ask_sealers(sdk::JsonRpcClient& rpc, const std::string& group_id, GroupMembers& members) {
  constexpr int kTries = 10;
  const auto ask_working = [&] { return ask(rpc, "getSealerList", Json::array({group_id, ""})); };
  for (int i = 0; i < kTries; ++i) {
    members.sealers.clear(), members.voting.working.clear();
    const auto working = ask_working();
    TRY(add_sealers(working, members.sealers));
    if (members.voting.kind != ConsensusKind::rpbft) return {};
    for (const Sealer& sealer : members.sealers) members.voting.working.insert(sealer.node);
    const auto candidates = ask(rpc, "getNodeListByType", Json::array({group_id, "", "consensus_candidate_sealer"}));
    TRY(add_sealers(candidates, members.sealers));
    if (const auto again = ask_working(); again && *again == *working) return {};
  }
  return fail(Code::timeout, "the sealers of group {} kept rotating while querying {}; try again", group_id, rpc.url());
}

// Without `answering`. `group_info` is what getGroupInfo answered.
Result<GroupMembers> ask_member_lists(sdk::JsonRpcClient& rpc, const std::string& group_id,
                                      const Result<Json>& group_info) {
  if (!group_info) return pass(group_info);
  const Json genesis = Json::parse(member<std::string>(*group_info, "genesisConfig"), nullptr, false);
  GroupMembers members;
  members.voting.kind = consensus_named(member<std::string>(genesis, "consensusType")).value_or(ConsensusKind::pbft);
  TRY(ask_sealers(rpc, group_id, members));
  const auto observers = TRY(ask(rpc, "getObserverList", Json::array({group_id, ""})));
  for (const Json& one : observers) members.observers.push_back(node_in(one));
  return members;
}

std::string role_in_group(sdk::JsonRpcClient& rpc, const std::string& group_id, const NodeId& node,
                          const GroupMembers& members) {
  if (std::ranges::count(members.sealers, node, &Sealer::node) > 0)
    return members.voting.counts(node) ? "sealer" : "candidate";
  if (std::ranges::count(members.observers, node) == 0) return "no member";
  const std::string suspension = std::string(precompiled::kSuspended) + to_hex(node);
  return ask(rpc, "getSystemConfigByKey", Json::array({group_id, "", suspension})) ? "suspended" : "observer";
}

}  // namespace

std::optional<net::ServerUrl> native_url(const node::NodeConfig& config) {
  const net::ClientCredentials offered = net::credentials_in_environment();
  if (config.rpc.native_port && !config.failover.port)
    return local_native_url(config.folder, config.rpc, node::served_rpc(config), offered);
  if (config.failover.port) {  // a member of a pair opens its own port only while it leads
    const LocalNode active = active_member({process_at(config.folder, Role::node), config});
    if (active.config.rpc.native_port && active.pid != 0 && !stands_by(active))
      return local_native_url(active.config.folder, active.config.rpc, node::served_rpc(active.config), offered);
  }
  std::optional<net::ServerUrl> last;
  for (const site::ServiceConfig& service : services_of(config, Role::rpc)) {
    if (!service.rpc.native_port || !node::running_process(service.folder)) continue;
    if (last && answers(*last, first_running_group(config).id)) break;
    last = local_native_url(service.folder, service.rpc, node::served_rpc(config), offered);
  }
  return last;
}

std::optional<std::string> web3_url(const node::NodeConfig& config) {
  return url_of(config.rpc, config.rpc.web3_port, web3_port_allows_plain(config.rpc));
}

std::string client_urls(const rpc::RpcConfig& config) {
  const bool is_plain = native_port_allows_plain(config);
  const auto wasm_url = url_of(config, config.wasm_port, is_plain);
  return fmt::format(
      "Web3 {}  FISCO BCOS {}{}", url_of(config, config.web3_port, web3_port_allows_plain(config)).value_or("-"),
      url_of(config, config.native_port, is_plain).value_or("-"), wasm_url ? "  Liquid " + *wasm_url : "");
}

bool answers(const net::ServerUrl& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  const auto number = ask(rpc, "getBlockNumber", Json::array({group_id, ""}));
  return number || sdk::is_access_error(number.error());
}

Result<NodeStatus> ask_status(const net::ServerUrl& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  const auto number = TRY(ask(rpc, "getBlockNumber", Json::array({group_id, ""})));
  NodeStatus status;
  status.block_number = number.is_number_integer() ? number.get<BlockNumber>() : 0;
  TRY(add_block(rpc, group_id, status));
  const Json fields = TRY(ask_consensus_status(rpc, group_id));
  status.view = member<View>(fields, "view");
  status.leader = member<std::uint64_t>(fields, "leaderIndex");
  status.peers = member<std::uint64_t>(fields, "connectedNodeList");
  const auto group = ask(rpc, "getGroupInfo", Json::array({group_id}));
  const auto members = TRY(ask_member_lists(rpc, group_id, group));
  status.role = role_in_group(rpc, group_id, node_in(member<std::string>(fields, "nodeID")), members);
  status.consensus = members.voting.kind;
  status.rules = member<std::string>(*group, "rules");
  return status;
}

Result<NodeStatus> ask_own_status(const node::NodeConfig& config, const net::ServerUrl& native_url,
                                  const std::string& group_id) {
  auto status = ask_status(native_url, group_id);
  const auto is_shared = [](const site::ServiceConfig& service) { return service.nodes.size() > 1; };
  if (!status || config.rpc.native_port || std::ranges::none_of(services_of(config, Role::rpc), is_shared))
    return status;
  const auto group = std::ranges::find(config.groups, group_id, &node::GroupFolder::id);
  if (group == config.groups.end()) return fail(Code::group_not_found, "the node is not in group {}", group_id);
  const auto key = TRY(load_key_file(group->key_file));
  const LocalNode active = active_member({process_at(config.folder, Role::node), config});
  const auto groups = TRY(query_process_status(active.config.rpc)).groups;
  const auto found = std::ranges::find(groups, group_id, &rpc::ProcessStatus::Group::id);
  const rpc::ProcessStatus::Group own = found == groups.end() ? rpc::ProcessStatus::Group() : *found;
  const auto members = TRY(ask_members(native_url, group_id));
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  status->block_number = std::min<BlockNumber>(status->block_number, own.block_number);
  status->peers = static_cast<std::size_t>(own.peer_count);
  status->role = role_in_group(rpc, group_id, key.public_key, members);
  TRY(add_block(rpc, group_id, *status));
  return status;
}

Result<GroupMembers> ask_members(const net::ServerUrl& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  auto members = TRY(ask_member_lists(rpc, group_id, ask(rpc, "getGroupInfo", Json::array({group_id}))));
  const auto peers = TRY(ask(rpc, "getGroupPeers", Json::array({group_id})));
  for (const Json& one : peers) members.answering.insert(node_in(one));
  const auto consensus = TRY(ask_consensus_status(rpc, group_id));
  for (const Json& one : consensus.value("nonVotingNodeList", Json::array()))
    if (std::ranges::count(members.sealers, node_in(one), &Sealer::node) > 0) members.answering.erase(node_in(one));
  return members;
}

}  // namespace hanse::admin
