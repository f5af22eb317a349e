// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/node_client.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "access/net/address.hpp"
#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "computing/precompiled/members.hpp"

namespace hanse::cli {
namespace {

using Json = nlohmann::json;

constexpr std::uint32_t kAnswerWithinMs = 2'000;    // a node on this machine that takes longer hangs

std::optional<std::string> url_of(const node::NodeConfig& config, const std::optional<std::uint16_t>& port) {
  if (!port) return std::nullopt;
  return fmt::format("http://{}", net::to_text({net::reachable_host(config.rpc.listen_host), *port}));
}

Result<Json> ask(sdk::JsonRpcClient& rpc, std::string_view method, const Json& params) {
  auto text = rpc.call(method, params.dump());
  if (!text) return pass(text);
  Json value = Json::parse(*text, nullptr, false);
  if (value.is_discarded()) return fail(Code::bad_encoding, "{}: the answer to {} is not JSON", rpc.url(), method);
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

}  // namespace

std::optional<std::string> native_url(const node::NodeConfig& config) { return url_of(config, config.rpc.native_port); }
std::optional<std::string> web3_url(const node::NodeConfig& config) { return url_of(config, config.rpc.web3_port); }

std::string client_urls(const node::NodeConfig& config) {
  return fmt::format("Web3 {}  FISCO BCOS {}", web3_url(config).value_or("-"), native_url(config).value_or("-"));
}

bool answers(const std::string& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  return ask(rpc, "getBlockNumber", Json::array({group_id, ""})).has_value();
}

Result<NodeStatus> ask_status(const std::string& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  const auto number = ask(rpc, "getBlockNumber", Json::array({group_id, ""}));
  if (!number) return pass(number);
  NodeStatus status;
  status.block_number = number->is_number_integer() ? number->get<BlockNumber>() : 0;
  const auto block = ask(rpc, "getBlockByNumber", Json::array({group_id, "", status.block_number, true, true}));
  if (!block) return pass(block);
  status.block_hash = member<std::string>(*block, "hash");
  status.state_root = member<std::string>(*block, "stateRoot");
  const auto consensus = ask(rpc, "getConsensusStatus", Json::array({group_id, ""}));
  if (!consensus) return pass(consensus);
  // FISCO BCOS answers this one as text that holds JSON.
  const Json fields = consensus->is_string() ? Json::parse(consensus->get<std::string>(), nullptr, false) : *consensus;
  status.view = member<View>(fields, "view");
  status.leader = member<std::uint64_t>(fields, "leaderIndex");
  const auto observers = ask(rpc, "getObserverList", Json::array({group_id, ""}));
  if (!observers) return pass(observers);
  const bool seals = fields.is_object() && fields.value("isConsensusNode", false);
  const bool observes = std::ranges::find(*observers, Json(member<std::string>(fields, "nodeID"))) != observers->end();
  status.role = seals ? "sealer" : observes ? "observer" : "no member";
  const std::string suspension = std::string(precompiled::kSuspended) + member<std::string>(fields, "nodeID");
  if (observes && ask(rpc, "getSystemConfigByKey", Json::array({group_id, "", suspension}))) status.role = "suspended";
  status.peers = member<std::uint64_t>(fields, "connectedNodeList");
  const auto group = ask(rpc, "getGroupInfo", Json::array({group_id}));
  if (!group) return pass(group);
  status.rules = member<std::string>(*group, "rules");
  if (status.rules.empty()) status.rules = "ethereum";  // an older build knows no others
  return status;
}

Result<GroupMembers> ask_members(const std::string& native_url, const std::string& group_id) {
  sdk::JsonRpcClient rpc(native_url, kAnswerWithinMs);
  const auto sealers = ask(rpc, "getSealerList", Json::array({group_id, ""}));
  if (!sealers) return pass(sealers);
  const auto observers = ask(rpc, "getObserverList", Json::array({group_id, ""}));
  if (!observers) return pass(observers);
  const auto peers = ask(rpc, "getGroupPeers", Json::array({group_id}));
  if (!peers) return pass(peers);
  GroupMembers members;
  for (const Json& one : *sealers)
    members.sealers.push_back({node_in(one.value("nodeID", Json())), member<Weight>(one, "weight"), member<Weight>(one, "termWeight")});
  for (const Json& one : *observers) members.observers.push_back(node_in(one));
  for (const Json& one : *peers) members.answering.insert(node_in(one));
  return members;
}

}  // namespace hanse::cli
