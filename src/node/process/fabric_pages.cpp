// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/process/fabric_pages.hpp"

#include <ranges>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/service/problems.hpp"

namespace hanse::fabric {
namespace {

using console::Json;

constexpr std::uint64_t kBlocksScannedMax = 5'000;  // for one page
constexpr std::size_t kShownBytesMax = 1'000;

constexpr const char* kChannelsShape =
    "[{channel:text consensus:text ordering?:{kind:text consenters:integer may_fail:integer} problems:[text] "
    "orderer?:{relation:text status:text blocks:integer} "
    "peer?:{blocks:integer organisations:[text] "
    "peers:[{address:text organisation:text blocks:integer chaincodes:[text]}] "
    "chaincodes:[{name:text version:text sequence:integer policy:text package:text|null runs:flag "
    "collections:[text]}]}}]";
constexpr const char* kTransactionsShape =
    "{older:integer|null items:[{id:text block:integer time_ms:integer type:text chaincode:text function:text "
    "creator:text endorsers:[text] code:text reason:text event:text|null}]}";

std::string shown(std::string_view text) { return printable(text.substr(0, kShownBytesMax)); }

Json ordering_json(const ChannelConfig& config) {
  return {{"kind", config.consensus == ConsensusKind::raft ? "raft" : "pbft"},
          {"consenters", config.consenters.size()},
          {"may_fail", faulty_weight_max(config.consensus, config.consenters.size())}};
}

Json peer_json(PeerChannel& channel, const Peer& peer) {
  const PeerStatus own = channel.status();
  Json json{{"blocks", own.height},
            {"organisations", Json::array()},
            {"peers", Json::array()},
            {"chaincodes", Json::array()}};
  for (const Organisation& one : channel.config()->peers) json["organisations"].push_back(one.msp_id);
  const auto add_peer = [&](const std::string& msp_id, const PeerStatus& of) {
    json["peers"].push_back(
        {{"address", of.address}, {"organisation", msp_id}, {"blocks", of.height}, {"chaincodes", of.chaincodes}});
  };
  add_peer(peer.context().msp_id(), own);
  for (const RemotePeer& one : channel.discovery().alive()) add_peer(one.identity->msp_id, one.status);
  for (const auto& [name, definition] : channel.state().definitions->chaincodes) {
    Json collections = Json::array();
    for (const auto& [collection, of] : definition.collections)
      collections.push_back(collection + ": " + (of.members ? of.members->text() : "no members"));
    json["chaincodes"].push_back(
        {{"name", name},
         {"version", definition.committed.version},
         {"sequence", definition.committed.sequence},
         {"policy", definition.endorsement ? definition.endorsement->text() : "unreadable policy"},
         {"package", definition.package_id ? Json(*definition.package_id) : Json()},
         {"runs", std::ranges::count(own.chaincodes, name) > 0},
         {"collections", std::move(collections)}});
  }
  return json;
}

Json channels_json(const Roles& roles) {
  std::map<std::string, Json> all;
  const auto entry = [&](const std::string& id, const ConfigPtr& config) -> Json& {
    Json& json = all[id];
    if (json.is_null()) json = {{"channel", id}, {"consensus", ""}, {"problems", Json::array()}};
    if (config) json["consensus"] = config->describe_consensus();
    if (config) json["ordering"] = ordering_json(*config);
    return json;
  };
  if (roles.peer)
    for (const auto& [id, channel] : roles.peer->channels())
      entry(id, channel->config())["peer"] = peer_json(*channel, *roles.peer);
  if (roles.orderer)
    for (const auto& [id, channel] : roles.orderer->channels()) {
      const OrderingStatus status = channel->status();
      entry(id, channel->config())["orderer"] = {
          {"relation", status.relation}, {"status", status.status}, {"blocks", channel->height()}};
    }
  for (const auto& [id, problems] : problems_of(roles))
    for (const port::Problem& one : problems) entry(id, nullptr)["problems"].push_back(one.text);
  Json list = Json::array();
  for (auto& [id, json] : all) list.push_back(std::move(json));
  return list;
}

Json transaction_json(const TxOutcome& tx, std::uint64_t block) {
  constexpr std::int64_t kTimeMaxS = 1L << 40;
  return {{"id", tx.tx_id},
          {"block", block},
          {"time_ms", std::clamp<std::int64_t>(tx.time_s, 0, kTimeMaxS) * 1000},
          {"type", name_of(tx.type)},
          {"chaincode", shown(tx.chaincode)},
          {"function", tx.function},
          {"creator", tx.creator},
          {"endorsers", tx.endorsers},
          {"code", name_of(tx.code)},
          {"reason", tx.reason},
          {"event", tx.event ? Json(shown(tx.event->name)) : Json()}};
}

// A page has whole blocks, the newest first.
Result<Json> transactions_json(const LedgerView& view, const console::Call& call) {
  RowReader reader(view);
  Json items = Json::array();
  const std::string id = in_lower_case(call.arguments.text("id"));
  const auto location = id.empty() ? std::nullopt : reader.find_tx(id);
  std::uint64_t before = std::min<std::uint64_t>(
      view.head.height, call.arguments.number_or("before", std::numeric_limits<std::int64_t>::max()));
  if (!id.empty()) before = location ? location->version.block + 1 : 0;
  const std::uint64_t scanned_max = id.empty() ? kBlocksScannedMax : 1;
  for (std::uint64_t count = 0;
       before > view.first_block && count < scanned_max && std::ssize(items) < console::page_count(call); ++count) {
    const auto outcome = reader.outcome(--before).value_or(BlockOutcome());
    for (const TxOutcome& tx : outcome.transactions | std::views::reverse)
      if (id.empty() ? !call.arguments.flag("invalid") || tx.code != ValidationCode::valid : tx.tx_id == id)
        items.push_back(transaction_json(tx, before));
  }
  if (!reader.status()) return pass(reader.status());
  return Json{{"older", before > view.first_block && id.empty() ? Json(before) : Json()}, {"items", std::move(items)}};
}

}  // namespace

std::vector<console::Method> console_methods(const Service& service) {
  const Roles roles = service.roles();
  using console::Kind;
  const auto channels = [roles](const console::Call&) {
    Result<Json> list;
    roles.loop.run_and_wait([&] { list = channels_json(roles); });
    return list;
  };
  const auto transactions = [roles](const console::Call& call) -> Result<Json> {
    ViewPtr view;
    roles.loop.run_and_wait([&] {
      if (const PeerChannel* channel = roles.peer ? roles.peer->find(call.arguments.text("channel")) : nullptr)
        view = channel->state().view;
    });
    if (!view) return fail(Code::not_found, "this node is not a peer of that channel");
    return transactions_json(*view, call);
  };
  return {{"channels",
           console::Role::viewer,
           console::Effect::reads,
           {},
           channels,
           "Lists the Fabric channels with their peers and chaincodes.",
           kChannelsShape},
          {"channel-transactions",
           console::Role::viewer,
           console::Effect::reads,
           {{"channel"},
            {"id", Kind::name, false},
            {"invalid", Kind::flag, false},
            {"before", Kind::number, false},
            {"count", Kind::count, false}},
           transactions,
           "Lists a Fabric channel's transactions below block `before`, with endorsers and validation results.",
           kTransactionsShape}};
}

}  // namespace hanse::fabric
