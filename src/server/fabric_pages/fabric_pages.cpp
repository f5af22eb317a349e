// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/fabric_pages/fabric_pages.hpp"

#include <ranges>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/lifecycle/approval_status.hpp"
#include "fabric/lifecycle/transaction_contents.hpp"
#include "fabric/service/problems.hpp"

namespace hanse::fabric {
namespace {

using console::Json;

constexpr std::uint64_t kBlocksScannedMax = 5'000;  // for one page
constexpr std::size_t kShownBytesMax = 1'000, kValueBytesMax = 4'096, kMetadataEntriesMax = 20;

constexpr const char* kChannelsShape =
    "[{channel:text consensus:text ordering?:{kind:text consenters:integer may_fail:integer} problems:[text] "
    "orderer?:{relation:text status:text blocks:integer} "
    "peer?:{blocks:integer organisations:[text] "
    "contended_keys:[{key:text waited:integer invalid:integer}] "
    "peers:[{address:text organisation:text blocks:integer chaincodes:[text]}] "
    "chaincodes:[{name:text version:text sequence:integer policy:text package:text|null runs:flag "
    "collections:[text]}]}}]";
constexpr const char* kTransactionsShape =
    "{older:integer|null items:[{id:text block:integer index:integer time_ms:integer type:text chaincode:text "
    "function:text creator:text endorsers:[text] code:text reason:text event:text|null}]}";
constexpr const char* kTransactionShape =
    "{id:text block:integer index:integer time_ms:integer type:text chaincode:text function:text creator:text "
    "endorsers:[text] code:text reason:text event:text|null event_payload?:{text:text is_hex:flag bytes:integer "
    "is_cut:flag} "
    "total:integer scopes:[{chaincode:text collection:text entries:[{"
    "kind:'read'|'range'|'range_read'|'write'|'delete'|'purge'|'metadata' "
    "key:{text:text is_hex:flag bytes:integer is_cut:flag} value?:{text:text is_hex:flag bytes:integer is_cut:flag} "
    "end?:{text:text is_hex:flag bytes:integer is_cut:flag} is_exhausted?:flag is_summarised?:flag "
    "version?:{block:integer index:integer} metadata?:[text]}]}]}";
constexpr const char* kBlocksShape =
    "{older:integer|null items:[{number:integer time_ms:integer transactions:integer invalid:integer is_config:flag}]}";
constexpr const char* kBlockShape =
    "{number:integer time_ms:integer transactions:integer invalid:integer is_config:flag hash:text previous_hash:text "
    "data_hash:text commit_hash:text bytes:integer first_block:integer height:integer}";
constexpr const char* kApprovalsShape =
    "{is_complete:flag commit_policy:text definitions:[{name:text sequence:integer version:text is_committed:flag "
    "init_required:flag policy:text collections:[text] "
    "organisations:[{name:text status:'approved'|'different'|'none' differences:[text]}]}]}";

// What a request needs of a channel. It is copied on the loop, and read on the request's thread.
struct ShownChannel {
  ChannelState state;
  std::string own_msp_id;
};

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
            {"contended_keys", Json::array()},
            {"peers", Json::array()},
            {"chaincodes", Json::array()}};
  for (const Organisation& one : channel.config()->peers) json["organisations"].push_back(one.msp_id);
  for (const ContendedKey& key : channel.contention().top_keys())
    json["contended_keys"].push_back(
        {{"key", key.description}, {"waited", key.wait_count}, {"invalid", key.invalid_count}});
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

std::int64_t time_ms_of(const TxOutcome& tx) {
  constexpr std::int64_t kTimeMaxS = 1L << 40;
  return std::clamp<std::int64_t>(tx.time_s, 0, kTimeMaxS) * 1000;
}

Json transaction_json(const TxOutcome& tx, std::uint64_t block, std::size_t index) {
  return {{"id", tx.tx_id},
          {"block", block},
          {"index", index},
          {"time_ms", time_ms_of(tx)},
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
Result<Json> transactions_json(const ShownChannel& channel, const console::Call& call) {
  const LedgerView& view = *channel.state.view;
  RowReader reader(view);
  Json items = Json::array();
  const std::string id = in_lower_case(call.arguments.text("id"));
  const auto location = id.empty() ? std::nullopt : reader.find_tx(id);
  std::uint64_t before = std::min<std::uint64_t>(
      view.head.height, call.arguments.number_or("before", std::numeric_limits<std::int64_t>::max()));
  if (!id.empty()) before = location ? location->version.block + 1 : 0;
  if (call.arguments.has("block")) before = call.arguments.number_or("block", 0) + 1;
  const bool is_one_block = !id.empty() || call.arguments.has("block");
  const std::uint64_t scanned_max = is_one_block ? 1 : kBlocksScannedMax;
  for (std::uint64_t count = 0;
       before > view.first_block && count < scanned_max && std::ssize(items) < console::page_count(call); ++count) {
    const auto outcome = reader.outcome(--before).value_or(BlockOutcome());
    for (std::size_t index = outcome.transactions.size(); index-- > 0;) {
      const TxOutcome& tx = outcome.transactions[index];
      if (id.empty() ? !call.arguments.flag("invalid") || tx.code != ValidationCode::valid : tx.tx_id == id)
        items.push_back(transaction_json(tx, before, index));
    }
  }
  if (!reader.status()) return pass(reader.status());
  return Json{{"older", before > view.first_block && !is_one_block ? Json(before) : Json()},
              {"items", std::move(items)}};
}

// A block has no time of its own, so that of its first transaction is shown.
Json block_summary_json(const BlockOutcome& outcome, std::uint64_t number) {
  const std::vector<TxOutcome>& all = outcome.transactions;
  return {{"number", number},
          {"time_ms", all.empty() ? 0 : time_ms_of(all.front())},
          {"transactions", all.size()},
          {"invalid", std::ssize(all) - std::ranges::count(all, ValidationCode::valid, &TxOutcome::code)},
          {"is_config", !all.empty() && all.front().type == HeaderType::config}};
}

Result<Json> blocks_json(const ShownChannel& channel, const console::Call& call) {
  const LedgerView& view = *channel.state.view;
  RowReader reader(view);
  Json items = Json::array();
  std::uint64_t before = std::min<std::uint64_t>(
      view.head.height, call.arguments.number_or("before", std::numeric_limits<std::int64_t>::max()));
  for (; before > view.first_block && std::ssize(items) < console::page_count(call); --before)
    items.push_back(block_summary_json(reader.outcome(before - 1).value_or(BlockOutcome()), before - 1));
  TRY(reader.status());
  return Json{{"older", before > view.first_block ? Json(before) : Json()}, {"items", std::move(items)}};
}

struct ShownBlock {
  Block block;
  BlockOutcome outcome;
  std::size_t bytes = 0;
};

Result<ShownBlock> read_shown_block(const LedgerView& view, std::uint64_t number) {
  RowReader reader(view);
  const std::string bytes = reader.block(number).value_or("");
  ShownBlock found{reader.decoded<Block>(bytes), reader.outcome(number).value_or(BlockOutcome()), bytes.size()};
  TRY(reader.status());
  if (!found.block.data)
    return fail(Code::not_found, "this peer does not have block {}; its first block is {} and its height is {}", number,
                view.first_block, view.head.height);
  return found;
}

Result<Json> block_json(const ShownChannel& channel, const console::Call& call) {
  const LedgerView& view = *channel.state.view;
  const auto found = TRY(read_shown_block(view, call.arguments.number_or("number", 0)));
  const BlockHeader& header = found.block.header;
  Json json = block_summary_json(found.outcome, header.number);
  json.update({{"hash", to_hex(as_bytes(hash_of(header)))},
               {"previous_hash", to_hex(as_bytes(header.previous_hash))},
               {"data_hash", to_hex(as_bytes(header.data_hash))},
               {"commit_hash", to_hex(as_bytes(found.outcome.commit_hash))},
               {"bytes", found.bytes},
               {"first_block", view.first_block},
               {"height", view.head.height}});
  return json;
}

// Returns the start of a key or value: as text if it is UTF-8, and otherwise in hex.
Json bytes_json(std::string_view bytes, bool is_hash = false) {
  const bool is_hex = is_hash || !is_utf8(bytes);
  std::string_view start = bytes.substr(0, kValueBytesMax);
  while (!is_hex && !is_utf8(start)) start.remove_suffix(1);
  return {{"text", is_hex ? to_hex(as_bytes(start)) : std::string(start)},
          {"is_hex", is_hex},
          {"bytes", bytes.size()},
          {"is_cut", start.size() < bytes.size()}};
}

std::string policy_text(const PolicyPtr& policy) { return policy ? printable(policy->text()) : "unreadable policy"; }

std::string policy_text(const SignaturePolicyEnvelope& envelope) {
  const auto policy = Policy::from(envelope);
  return policy ? printable(policy->text()) : "unreadable policy";
}

Json metadata_json(const std::vector<MetadataEntry>& entries) {
  Json list = Json::array();
  for (const MetadataEntry& one : entries | std::views::take(kMetadataEntriesMax)) {
    const bool is_policy = one.name == kKeyPolicy && !one.value.empty();
    list.push_back(shown(one.name) + ": " +
                   shown(is_policy ? policy_text(decode_committed<SignaturePolicyEnvelope>(one.value)) : one.value));
  }
  return list;
}

Json access_json(const KeyAccess& entry, bool is_private) {
  constexpr std::array kKindNames{"read", "range", "range_read", "write", "delete", "purge", "metadata"};
  Json json{{"kind", kKindNames.at(std::to_underlying(entry.kind))}, {"key", bytes_json(entry.key, is_private)}};
  if (entry.version) json["version"] = {{"block", entry.version->block}, {"index", entry.version->tx}};
  if (entry.kind == AccessKind::write) json["value"] = bytes_json(entry.value, is_private);
  if (entry.kind == AccessKind::metadata) json["metadata"] = metadata_json(entry.metadata);
  if (entry.kind == AccessKind::range)
    json.update({{"end", bytes_json(entry.value)},
                 {"is_exhausted", entry.is_exhausted},
                 {"is_summarised", entry.is_summarised}});
  return json;
}

// The arguments and the response are omitted, because applications sometimes put private values there.
Result<Json> transaction_details_json(const ShownChannel& channel, const console::Call& call) {
  const std::uint64_t number = call.arguments.number_or("block", 0), index = call.arguments.number_or("index", 0);
  const auto found = TRY(read_shown_block(*channel.state.view, number));
  if (index >= std::min(found.outcome.transactions.size(), found.block.data->envelopes.size()))
    return fail(Code::not_found, "block {} has no transaction with index {}", number, index);
  const TxOutcome& tx = found.outcome.transactions[index];
  const ChaincodeAction action = read_contents(found.block.data->envelopes[index]).action;
  const AccessPage page =
      read_accesses(action.results, call.arguments.number_or("first", 0), console::page_count(call));
  Json json = transaction_json(tx, number, index);
  if (const auto event = decode_committed<ChaincodeEvent>(action.event); !event.name.empty()) {
    json["event"] = shown(event.name);
    json["event_payload"] = bytes_json(event.payload);
  }
  json["total"] = page.total;
  json["scopes"] = Json::array();
  for (const auto& [scope, entries] : page.scopes) {
    Json list = Json::array();
    for (const KeyAccess& entry : entries) list.push_back(access_json(entry, scope.is_private()));
    json["scopes"].push_back(
        {{"chaincode", shown(scope.chaincode)}, {"collection", shown(scope.collection)}, {"entries", std::move(list)}});
  }
  return json;
}

Json definition_json(const DefinitionStatus& status, const ChannelConfig& config) {
  const DefinitionArgs& definition = status.definition;
  const auto policy = decode<ApplicationPolicy>(definition.validation_parameter).value_or(ApplicationPolicy());
  Json collections = Json::array(), organisations = Json::array();
  for (const CollectionConfig& one : definition.collections->configs)
    if (one.collection && one.collection->members && one.collection->members->signature_policy)
      collections.push_back(shown(one.collection->name) + ": " +
                            policy_text(*one.collection->members->signature_policy));
  for (const OrganisationApproval& one : status.organisations) {
    const char* const otherwise = one.has_approval ? "different" : "none";
    organisations.push_back(
        {{"name", one.msp_id}, {"status", one.agrees() ? "approved" : otherwise}, {"differences", one.differences}});
  }
  return {{"name", shown(definition.name)},
          {"sequence", definition.sequence},
          {"version", shown(definition.version)},
          {"is_committed", status.is_committed},
          {"init_required", definition.init_required},
          {"policy", policy.reference ? shown(*policy.reference) : policy_text(policy_of(policy, config))},
          {"collections", std::move(collections)},
          {"organisations", std::move(organisations)}};
}

Result<Json> approvals_json(const ShownChannel& channel, const console::Call&) {
  const ChannelState& state = channel.state;
  std::vector<std::string> msp_ids(state.config->peers.size());
  std::ranges::transform(state.config->peers, msp_ids.begin(), &Organisation::msp_id);
  const auto status = TRY(read_approval_status(state.view, msp_ids, channel.own_msp_id));
  Json definitions = Json::array();
  for (const DefinitionStatus& one : status.definitions) definitions.push_back(definition_json(one, *state.config));
  return Json{{"is_complete", status.is_complete},
              {"commit_policy", policy_text(state.definitions->lifecycle.endorsement)},
              {"definitions", std::move(definitions)}};
}

// Returns a method for viewers that takes `channel` in addition to `fields`.
console::Method channel_method(const Roles& roles, std::string_view name, std::vector<console::Field> fields,
                               Result<Json> (*read)(const ShownChannel&, const console::Call&), std::string_view doc,
                               std::string_view shape) {
  const auto handle = [roles, read](const console::Call& call) -> Result<Json> {
    ShownChannel found;
    roles.peer_loop.run_and_wait([&] {
      if (const PeerChannel* channel = roles.peer ? roles.peer->find(call.arguments.text("channel")) : nullptr)
        found = {channel->state(), roles.peer->context().msp_id()};
    });
    if (!found.state.view) return fail(Code::not_found, "this node is not a peer of that channel");
    return read(found, call);
  };
  fields.insert(fields.begin(), console::Field{"channel"});
  return {name, console::Role::viewer, console::Effect::reads, std::move(fields), handle, doc, shape};
}

}  // namespace

std::vector<console::Method> console_methods(const Service& service) {
  const Roles roles = service.roles();
  using console::Kind;
  const auto channels = [roles](const console::Call&) {
    Result<Json> list;
    roles.run_and_wait([&] { list = channels_json(roles); });
    return list;
  };
  const console::Field before{"before", Kind::number, false}, count{"count", Kind::count, false};
  return {
      {"channels",
       console::Role::viewer,
       console::Effect::reads,
       {},
       channels,
       "Lists the Fabric channels with their peers and chaincodes.",
       kChannelsShape},
      channel_method(roles, "channel-blocks", {before, count}, blocks_json,
                     "Lists a Fabric channel's blocks below `before`.", kBlocksShape),
      channel_method(roles, "channel-block", {{"number", Kind::number}}, block_json,
                     "Returns the hashes and the size of a Fabric block.", kBlockShape),
      channel_method(
          roles, "channel-transactions",
          {{"id", Kind::name, false}, {"invalid", Kind::flag, false}, {"block", Kind::number, false}, before, count},
          transactions_json,
          "Lists a Fabric channel's transactions in `block` or below `before`, with endorsers and validation results.",
          kTransactionsShape),
      channel_method(
          roles, "channel-transaction",
          {{"block", Kind::number}, {"index", Kind::number}, {"first", Kind::number, false}, count},
          transaction_details_json,
          "Returns a Fabric transaction with its reads and writes from entry `first`. Private data appears as hashes.",
          kTransactionShape),
      channel_method(roles, "channel-approvals", {}, approvals_json,
                     "Lists committed and proposed chaincode definitions with each organisation's approval.",
                     kApprovalsShape)};
}

}  // namespace hanse::fabric
