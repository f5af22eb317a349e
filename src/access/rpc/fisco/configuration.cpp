// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration in force: who belongs to the group, and what SystemConfig calls by name.
#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "codec/json_writer.hpp"
#include "protocol/settings.hpp"

namespace hanse::rpc::fisco {
namespace {

using Info = port::GetGroupInfo::Reply;

void write_member(JsonWriter& json, const NodeId& node, Weight weight, Weight term_weight) {
  json.begin_object().key("nodeID").bare_hex(node).key("weight").number(std::uint64_t{weight});
  json.key("termWeight").number(std::uint64_t{term_weight}).end_object();
}

std::string list_of(const std::vector<Sealer>& sealers) {
  JsonWriter json;
  json.begin_array();
  for (const Sealer& sealer : sealers) write_member(json, sealer.node, sealer.weight, sealer.term_weight);
  return json.end_array().take();
}

std::string sealers_of(const Info& info) { return list_of(info.config.sealers); }
std::string candidates_of(const Info& info) { return list_of(info.config.candidates); }

std::string observers_of(const Info& info) {
  JsonWriter json;
  json.begin_array();
  for (const NodeId& node : info.config.observers) write_member(json, node, 0, 0);
  return json.end_array().take();
}

}  // namespace

void get_sealer_list(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, sealers_of));
}

void get_observer_list(const Group& group, Params&, Reply reply) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [](const Info& info) {
    JsonWriter json;
    json.begin_array();
    for (const NodeId& node : info.config.observers) json.bare_hex(node);
    return json.end_array().take();
  }));
}

void get_node_list_by_type(const Group& group, Params& params, Reply reply) {
  const std::string type = params.text(2, "type");
  if (!params.ok()) return reply(params.refusal());
  if (type == "consensus_candidate_sealer")
    return group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, candidates_of));
  if (type != "consensus_sealer" && type != "consensus_observer")
    return reply(
        refuse(kInvalidParams, "type must be consensus_sealer, consensus_observer or consensus_candidate_sealer"));
  group.node->send(port::GetGroupInfo{},
                   answer_with(std::move(reply), node_error, type == "consensus_sealer" ? sealers_of : observers_of));
}

void get_system_config(const Group& group, Params& params, Reply reply) {
  std::string key = params.text(2, "key");
  if (!params.ok()) return reply(params.refusal());
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, [key = std::move(key)](const Info& info) -> Outcome {
    const auto setting = setting_of(info.config, key);
    if (!setting) return refuse(kLedgerError, fmt::format("unknown system configuration key {}", key.substr(0, 100)));
    JsonWriter json;
    json.begin_object().key("blockNumber").number(setting->enabled_at).key("value").text(setting->value);
    return json.end_object().take();
  }));
}

}  // namespace hanse::rpc::fisco
