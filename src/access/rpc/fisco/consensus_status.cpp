// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two answers that FISCO BCOS gives as text which holds JSON; hashes and ids in it have no 0x.
#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "protocol/limits.hpp"

namespace hanse::rpc::fisco {
namespace {

using Info = port::GetGroupInfo::Reply;
using Status = port::GetStatus::Reply;
using WriteStatus = std::function<std::string(const Info&, const Status&)>;

void from_info_and_status(const Group& group, Reply reply, WriteStatus write) {
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, [node = group.node, write](Info& info, Reply reply) {
    node->send(port::GetStatus{}, answer_with(std::move(reply), node_error, [info = std::move(info), write](const Status& status) {
      return JsonWriter().text(write(info, status)).take();
    }));
  }));
}

void write_rotation(JsonWriter& json, const Rotation& rotation) {
  json.key("rotation").begin_object().key("round").number(rotation.round);
  json.key("blockNumber").number(rotation.rotated_at).key("seed").bare_hex(rotation.seed);
  json.key("missedTurns").begin_array();
  for (const MissedTurn& one : rotation.missed)
    json.begin_object().key("nodeID").bare_hex(one.node).key("lastRound").number(one.last_round).end_object();
  json.end_array().end_object();
}

std::string consensus_text(bool is_timed_out, const Info& info, const Status& status) {
  std::uint64_t weight = 0;
  for (const Sealer& sealer : info.config.sealers) weight += sealer.weight;
  const std::uint64_t faulty = faulty_weight_max(consensus_of(info.config), weight);
  JsonWriter json(1'024);
  json.begin_object().key("nodeID").bare_hex(info.self).key("index");
  json.number(status.self ? std::int64_t{*status.self} : std::int64_t{-1}).key("leaderIndex").number(std::int64_t{status.leader});
  json.key("consensusNodesNum").number(std::uint64_t{info.config.sealers.size()});
  json.key("maxFaultyQuorum").number(faulty).key("minRequiredQuorum").number(weight - faulty);
  json.key("isConsensusNode").boolean(status.self.has_value()).key("blockNumber").number(status.number);
  json.key("hash")
      .bare_hex(status.block_hash)
      .key("timeout")
      .boolean(is_timed_out)
      .key("changeCycle")
      .number(std::int64_t{0});
  json.key("view").number(std::uint64_t{status.view}).key("connectedNodeList").number(std::uint64_t{status.peers.size()});
  if (info.config.rotation) write_rotation(json, *info.config.rotation);
  json.key("nonVotingNodeList").begin_array();
  for (const NodeId& node : status.non_voting) json.bare_hex(node);
  json.end_array();
  json.key("consensusNodeList").begin_array();
  for (std::size_t i = 0; i < info.config.sealers.size(); ++i) {
    const Sealer& sealer = info.config.sealers[i];
    json.begin_object().key("nodeID").bare_hex(sealer.node).key("weight").number(std::uint64_t{sealer.weight});
    json.key("termWeight").number(std::uint64_t{sealer.term_weight}).key("index").number(std::uint64_t{i}).end_object();
  }
  return json.end_array().end_object().take();
}

// Of the highest block that is known; a peer that claims it may have gone.
std::string latest_known(const Status& status) {
  if (status.highest_known <= status.number) return to_hex(status.block_hash);
  const auto peer = std::ranges::find(status.peers, status.highest_known, &PeerHead::number);
  return peer == status.peers.end() ? "" : to_hex(peer->header);
}

void write_features(JsonWriter& json, Features features) {
  json.key("features").begin_array();
  for (const NamedFeature& one : kFeatures)
    if (features.has(one.feature)) json.text(one.name);
  json.end_array();
}

// The features that this node can run, and those of each connected peer that reports them.
void write_peer_features(JsonWriter& json, const Status& status) {
  write_features(json, Features::known());
  json.key("peerFeatures").begin_array();
  for (const PeerHead& peer : status.peers) {
    if (peer.supported_features == 0) continue;
    json.begin_object().key("nodeID").bare_hex(peer.node);
    write_features(json, {peer.supported_features});
    json.end_object();
  }
  json.end_array();
}

// Who is no member hears of no block: it is behind, however far.
std::string sync_text(const Hash& genesis, const Info& info, const Status& status) {
  const bool is_a_member = is_member(info.config, info.self);
  JsonWriter json(512 + status.peers.size() * 512);
  json.begin_object();
  write_peer_features(json, status);
  json.key("isSyncing")
      .boolean(status.syncing || status.is_stale || !is_a_member)
      .key("genesisHash")
      .bare_hex(genesis)
      .key("nodeID")
      .bare_hex(info.self);
  json.key("blockNumber").number(status.number).key("archivedBlockNumber").number(status.first_whole);
  json.key("latestHash").bare_hex(status.block_hash).key("isMember").boolean(is_a_member);
  json.key("knownHighestNumber").number(std::max(status.highest_known, status.number));
  json.key("knownLatestHash").text(latest_known(status)).key("peers").begin_array();
  for (const PeerHead& peer : status.peers) {
    json.begin_object().key("nodeID").bare_hex(peer.node).key("genesisHash").bare_hex(genesis);
    json.key("blockNumber").number(peer.number).key("latestHash").bare_hex(peer.header);
    json.key("archivedBlockNumber").number(peer.first_whole).end_object();
  }
  return json.end_array().end_object().take();
}

bool stops_consensus(const port::Problem& problem) {
  using enum port::ProblemKind;
  return problem.kind == no_quorum || problem.kind == stalled || problem.kind == halted;
}

}  // namespace

// Monitors such as WeBASE take `timeout` to mean that consensus makes no progress.
void get_consensus_status(const Group& group, Params&, Reply reply) {
  const auto respond = [group](const std::vector<port::Problem>& problems, Reply reply) {
    const bool is_timed_out = std::ranges::any_of(problems, stops_consensus);
    from_info_and_status(group, std::move(reply), std::bind_front(consensus_text, is_timed_out));
  };
  if (group.health) group.health->send(port::GetProblems{}, then(std::move(reply), node_error, respond));
  else respond({}, std::move(reply));
}

void get_sync_status(const Group& group, Params&, Reply reply) {
  const auto respond = [group](const port::BlockView& genesis, Reply reply) {
    from_info_and_status(group, std::move(reply), std::bind_front(sync_text, genesis.hash));
  };
  const auto get_genesis = [node = group.node, respond](const Info& info, Reply reply) {
    node->send(port::GetBlock{info.genesis_number}, then(std::move(reply), node_error, respond));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, get_genesis));
}

}  // namespace hanse::rpc::fisco
