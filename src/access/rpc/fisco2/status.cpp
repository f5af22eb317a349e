// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "base/utc_time.hpp"
#include "protocol/consensus_kind.hpp"
#include "protocol/fisco2_id.hpp"
#include "protocol/settings.hpp"

namespace hanse::rpc::fisco2 {
namespace {

using Info = port::GetGroupInfo::Reply;
using Status = port::GetStatus::Reply;

void from_info(const Group& group, Reply reply, std::function<Outcome(const Info&)> write) {
  group.node->send(port::GetGroupInfo{}, answer_with(std::move(reply), node_error, std::move(write)));
}

void from_status(const fisco::Node& node, Reply reply, std::function<Outcome(const Status&)> write) {
  node->send(port::GetStatus{}, answer_with(std::move(reply), node_error, std::move(write)));
}

JsonWriter& write_ids(JsonWriter& json, const std::vector<Sealer>& sealers) {
  for (const Sealer& sealer : sealers) json.bare_hex(sealer.node);
  return json;
}

void write_node(JsonWriter& json, const NodeId& id, std::string_view name, std::string_view address) {
  json.begin_object().key("NodeID").bare_hex(id).key("IPAndPort").text(address).key("Node").text(name);
  json.key("Agency").text("").key("Topic").raw("[]").end_object();
}

std::string sync_json(const Info& info, const Hash& genesis, const Status& status) {
  const auto highest = std::ranges::find(status.peers, status.highest_known, &PeerHead::number);
  const bool is_behind = status.highest_known > status.number && highest != status.peers.end();
  JsonWriter json;
  json.begin_object().key("nodeId").bare_hex(info.self).key("genesisHash").bare_hex(genesis);
  json.key("isSyncing").boolean(status.syncing || status.is_stale || !is_member(info.config, info.self));
  json.key("blockNumber").number(status.number).key("latestHash").bare_hex(status.block_hash);
  json.key("knownHighestNumber").number(is_behind ? highest->number : status.number);
  json.key("knownLatestHash").bare_hex(is_behind ? highest->header : status.block_hash);
  json.key("txPoolSize").text(std::to_string(status.pending)).key("peers").begin_array();
  for (const PeerHead& peer : status.peers) {
    json.begin_object().key("nodeId").bare_hex(peer.node).key("genesisHash").bare_hex(genesis);
    json.key("blockNumber").number(peer.number).key("latestHash").bare_hex(peer.header).end_object();
  }
  return json.end_array().end_object().take();
}

// On an idle 2.x chain, each sealer's view rises every second or so, and monitors call a sealer dead if its view stands
// still. Hanse's view changes only after a failure. So this lists the sealers that can vote, each with a count of
// seconds, which monitors store in 31 bits.
void write_live_sealers(JsonWriter& json, const Info& info, const Status& status) {
  constexpr std::int64_t kStartS = 1'700'000'000;
  const std::int64_t seconds = wall_clock_ms() / 1000 - kStartS;
  json.begin_array();
  for (const Sealer& sealer : sealers_and_candidates(info.config)) {
    const bool is_running =
        sealer.node == info.self ? !status.halted : std::ranges::contains(status.peers, sealer.node, &PeerHead::node);
    if (is_running && !std::ranges::contains(status.non_voting, sealer.node))
      json.begin_object().key("nodeId").bare_hex(sealer.node).key("view").number(seconds).end_object();
  }
  json.end_array();
}

std::string consensus_json(const Info& info, const Status& status) {
  const std::vector<Sealer>& sealers = info.config.sealers;
  JsonWriter json;
  json.begin_array().begin_object().key("nodeId").bare_hex(info.self);
  json.key("groupId").number(std::int64_t{fisco2_number_of(info.config.group_id).value_or(0)});
  json.key("accountType").number(std::int64_t{status.self ? 1 : 0}).key("nodeNum").number(sealers.size());
  json.key("node_index").number(status.self ? std::int64_t{*status.self} : -1);
  json.key("max_faulty_leader").number(faulty_weight_max(consensus_of(info.config), sealers.size()));
  json.key("leaderIdx").number(std::int64_t{status.leader}).key("currentView").number(std::uint64_t{status.view});
  json.key("connectedNodes").number(status.peers.size()).key("consensusedBlockNumber").number(status.number + 1);
  json.key("highestblockNumber").number(status.number).key("highestblockHash").hex(status.block_hash);
  for (std::size_t i = 0; i < sealers.size(); ++i) json.key(fmt::format("sealer.{}", i)).bare_hex(sealers[i].node);
  write_live_sealers(json.end_object(), info, status);
  return json.end_array().take();
}

}  // namespace

// Clients use SM cryptography if the first version contains "gm".
void get_client_version(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    json.begin_object().key("FISCO-BCOS Version");
    json.text(fmt::format("{}{}", kReportedVersion, info.config.suite == Suite::sm ? " gm" : ""));
    json.key("Supported Version").text(kReportedVersion).key("Chain Id").text(info.config.chain_id);
    json.key("Build Type").text(fmt::format("hanse/{}", kVersion)).key("Git Commit Hash").text(kCommit);
    return json.key("Build Time").text("").key("Git Branch").text("").end_object().take();
  });
}

void get_node_info(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    write_node(json, info.self, info.node_name, "");
    return json.take();
  });
}

void get_system_config(const Group& group, Params& params, Reply reply) {
  const std::string key = params.text(1, "key");
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  from_info(group, std::move(reply), [key](const Info& info) -> Outcome {
    if (key == "consensus_timeout" && info.view_timeout_ms > 0)  // In whole seconds.
      return JsonWriter().text(std::to_string((info.view_timeout_ms + 999) / 1000)).take();
    // The names of the rPBFT settings have a prefix here.
    const auto setting = setting_of(info.config, key.starts_with("rpbft_epoch_") ? "feature_" + key : key);
    if (!setting) return refuse(kUnknownSetting, fmt::format("unknown system configuration key {:.100}", key));
    return JsonWriter().text(setting->value).take();
  });
}

void get_sealers(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    return write_ids(write_ids(json.begin_array(), info.config.sealers), info.config.candidates).end_array().take();
  });
}

void get_epoch_sealers(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    return write_ids(json.begin_array(), info.config.sealers).end_array().take();
  });
}

void get_observers(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    json.begin_array();
    for (const NodeId& node : info.config.observers) json.bare_hex(node);
    return json.end_array().take();
  });
}

// Management tools forget a node that is missing here, and then no longer report that it is down.
void get_members(const Group& group, Params&, Reply reply) {
  from_info(group, std::move(reply), [](const Info& info) {
    JsonWriter json;
    write_ids(json.begin_array(), sealers_and_candidates(info.config));
    for (const NodeId& node : info.config.observers) json.bare_hex(node);
    return json.end_array().take();
  });
}

void get_group_status(const Group& group, Params&, Reply reply) {
  from_status(group.node, std::move(reply), [](const Status& status) {
    JsonWriter json;
    json.begin_object().key("code").text("0x0").key("message").text(status.halt_reason);
    return json.key("status").text(status.halted ? "STOPPED" : "RUNNING").end_object().take();
  });
}

void get_view(const Group& group, Params&, Reply reply) {
  from_status(group.node, std::move(reply),
              [](const Status& status) { return JsonWriter().quantity(std::uint64_t{status.view}).take(); });
}

void get_pending_count(const Group& group, Params&, Reply reply) {
  from_status(group.node, std::move(reply),
              [](const Status& status) { return JsonWriter().quantity(status.pending).take(); });
}

void get_transaction_count(const Group& group, Params&, Reply reply) {
  from_status(group.node, std::move(reply), [](const Status& status) {
    JsonWriter json;
    json.begin_object().key("blockNumber").quantity(static_cast<std::uint64_t>(status.number));
    json.key("txSum").quantity(status.transaction_count).key("failedTxSum").quantity(status.failed_transaction_count);
    return json.end_object().take();
  });
}

void get_sync_status(const Group& group, Params&, Reply reply) {
  const auto get_genesis = [node = group.node](const Info& info, Reply reply) {
    const auto get_status = [node, info](const port::BlockView& genesis, Reply reply) {
      from_status(node, std::move(reply), std::bind_front(sync_json, info, genesis.hash));
    };
    node->send(port::GetBlock{info.genesis_number}, then(std::move(reply), node_error, get_status));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, get_genesis));
}

void get_consensus_status(const Group& group, Params&, Reply reply) {
  const auto get_status = [node = group.node](const Info& info, Reply reply) {
    from_status(node, std::move(reply), std::bind_front(consensus_json, info));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, get_status));
}

// The first neighbour is this process.
void get_peers(const Groups& groups, Params&, Reply reply) {
  const auto processes = groups.neighbours ? groups.neighbours() : std::vector<gateway::Neighbour>();
  JsonWriter json;
  json.begin_array();
  for (std::size_t i = 1; i < processes.size(); ++i) {
    const auto& nodes = processes[i].nodes;
    const auto node =
        std::ranges::find_if(nodes, [](const auto& one) { return fisco2_number_of(one.first).has_value(); });
    if (node != nodes.end()) write_node(json, node->second, "", processes[i].address);
  }
  reply(json.end_array().take());
}

void get_group_list(const Groups& groups, Params&, Reply reply) {
  JsonWriter json;
  json.begin_array();
  for (const Group& group : groups.groups)
    if (const auto id = fisco2_number_of(group.group_id)) json.number(std::int64_t{*id});
  reply(json.end_array().take());
}

}  // namespace hanse::rpc::fisco2
