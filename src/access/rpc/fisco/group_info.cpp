// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a FISCO BCOS client learns about a group before it sends anything: objects that hold JSON in text members.
#include "access/rpc/fisco/group_info.hpp"

#include <ranges>

#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/version.hpp"
#include "codec/json_writer.hpp"
#include "protocol/consensus_kind.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse::rpc::fisco {
namespace {

using Info = port::GetGroupInfo::Reply;

constexpr std::int64_t kCompatibilityVersion = 0x03100400;    // 3.16.4
constexpr std::string_view kReportedVersion = "3.16.4";       // clients gate features by it

// The services of one process, by the numbers that clients know.
constexpr std::pair<int, std::string_view> kServices[] = {
    {3, "scheduler"}, {2, "ledger"}, {4, "front"}, {8, "txpool"}, {6, "gateway"}, {7, "rpc"},
};

std::string genesis_config(const GroupConfig& config) {
  JsonWriter json;
  json.begin_object().key("consensusType").text(name_of(consensus_of(config)));
  json.key("blockTxCountLimit").number(std::int64_t{config.tx_count_limit});
  json.key("txGasLimit").number(config.tx_gas_limit).key("consensusLeaderPeriod").number(std::int64_t{config.leader_period});
  json.key("sealerList").begin_array();
  for (const Sealer& sealer : config.sealers)
    json.begin_object().key("nodeID").bare_hex(sealer.node).key("weight").number(std::uint64_t{sealer.weight}).end_object();
  return json.end_array().end_object().take();
}

std::string node_config(const Info& info) {
  const GroupConfig& config = info.config;
  JsonWriter json;
  json.begin_object().key("binaryInfo").begin_object();
  json.key("version").text(kReportedVersion).key("gitCommitHash").text(kCommit);
  json.key("platform").text("linux").key("buildTime").text("").end_object();
  json.key("chainID").text(config.chain_id).key("groupID").text(config.group_id);
  json.key("smCryptoType").boolean(config.suite == Suite::sm).key("isWasm").boolean(info.is_wasm);
  json.key("isAuthCheck").boolean(config.features.has(Feature::governance)).key("isSerialExecute").boolean(true);
  json.key("nodeName").text(info.node_name).key("nodeID").bare_hex(info.self);
  return json.key("rpcServiceName").text("").key("gatewayServiceName").text("").end_object().take();
}

void write_node(JsonWriter& json, const Info& info) {
  json.begin_object().key("name").text(info.node_name).key("nodeID").bare_hex(info.self);
  json.key("type").number(std::int64_t{info.config.suite == Suite::sm}).key("microService").boolean(false);
  json.key("iniConfig").text(node_config(info)).key("serviceInfo").begin_array();
  for (const auto& [type, name] : kServices)
    json.begin_object().key("type").number(std::int64_t{type}).key("serviceName").text(name).end_object();
  json.end_array().key("protocol").begin_object().key("minSupportedVersion").number(std::int64_t{0});
  json.key("maxSupportedVersion").number(std::int64_t{2});
  json.key("compatibilityVersion").number(kCompatibilityVersion).end_object();
  json.key("featureKeys").begin_array();
  const bool may_rotate = info.config.rotation || setting_of(info.config, kAllowRotation);
  for (const std::string_view flag : flags_to_set()) {
    if (flag.starts_with("feature_paillier") && !info.config.features.has(Feature::privacy_contracts)) continue;
    if (may_rotate || !flag.starts_with(kRotationFlag)) json.text(flag);
  }
  json.end_array().key("supportConfigs").begin_array();
  for (const std::string_view key : keys_of_settings(info.config)) json.text(key);
  json.end_array().end_object();
}

}  // namespace

std::string group_json(const Info& info) {
  JsonWriter json(4'096);
  json.begin_object().key("chainID").text(info.config.chain_id).key("groupID").text(info.config.group_id);
  json.key("genesisConfig").text(genesis_config(info.config)).key("iniConfig").text("").key("nodeList").begin_array();
  write_node(json, info);
  return json.end_array().key("rules").text(rules_of(info.config.features)).end_object().take();
}

std::string without_nodes(std::string_view json) {
  constexpr std::string_view kNodes = R"("nodeList":[)";
  return fmt::format("{}{}]}}", json.substr(0, json.find(kNodes)), kNodes);
}

void get_group_info(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, group_json));
}

void get_group_node_info(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const Info& info) {
    JsonWriter json(2'048);
    write_node(json, info);
    return json.take();
  }));
}

void get_group_info_list(const Groups& groups, Params&, Reply reply) {
  struct Gathered {
    std::vector<Node> left;
    std::string json;
    void go_on(std::shared_ptr<Gathered> self, Reply reply) {
      if (left.empty()) return reply(json.empty() ? "[]" : json + "]");
      const Node next = std::move(left.back());
      left.pop_back();
      next->send(port::GetGroupInfo{}, [self, reply = std::move(reply)](const Result<Info>& info) mutable {
        const bool is_last_chance = self->json.empty() && self->left.empty();
        if (info) self->json += (self->json.empty() ? "[" : ",") + group_json(*info);
        else if (is_last_chance || !is_away(info.error())) return reply(std::unexpected(node_error(info.error())));
        self->go_on(self, std::move(reply));
      });
    }
  };
  const auto gathered = std::make_shared<Gathered>();
  for (const Group& group : std::views::reverse(groups.groups)) gathered->left.push_back(group.node);
  gathered->go_on(gathered, std::move(reply));
}

void get_group_list(const Groups& groups, Params&, Reply reply) {
  JsonWriter json;
  json.begin_object().key("code").number(std::int64_t{0}).key("msg").text("success").key("groupList").begin_array();
  for (const Group& group : groups.groups) json.text(group.group_id);
  reply(json.end_array().end_object().take());
}

}  // namespace hanse::rpc::fisco
