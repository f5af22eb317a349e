// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <future>

#include "access/auth/gate.hpp"
#include "access/rpc/facades.hpp"
#include "base/lower_case.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/settings.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

using Names = std::map<NodeId, std::string>;

Names names_in(const Call& call, const port::GetGroupInfo::Reply& info) {
  Names names = call.watch.member_names(call.ledger);
  names[info.self] = info.node_name;
  return names;
}

Json members_json(const port::GetGroupInfo::Reply& info, const port::GetStatus::Reply& status, const Names& names) {
  const GroupConfig& config = info.config;
  Json members = Json::array();
  const auto add = [&](const NodeId& node, const char* role, Weight weight) {
    const auto peer = std::ranges::find(status.peers, node, &PeerHead::node);
    const Json number = node == info.self            ? Json(status.number)
                        : peer != status.peers.end() ? Json(peer->number)
                                                     : Json();
    members.push_back({{"id", to_hex(node)},
                       {"name", member_name(names, node)},
                       {"role", role},
                       {"weight", weight},
                       {"is_self", node == info.self},
                       {"is_leader", members.size() == status.leader},
                       {"number", number}});
  };
  for (const Sealer& one : config.sealers) add(one.node, "sealer", one.weight);
  for (const Sealer& one : config.candidates) add(one.node, "candidate", one.weight);
  for (const NodeId& one : config.observers) add(one, "observer", 0);
  return members;
}

Json settings_json(const GroupConfig& config) {
  std::vector<std::string_view> keys = keys_of_settings(config);
  std::ranges::copy(flags_to_set(), std::back_inserter(keys));
  for (const char* key :
       {"feature_state_trie", "feature_privacy_contracts", "feature_execution_v2", "feature_messages_v2",
        "feature_wasm", "feature_tx_identity_v2", "feature_confidential_payments", "feature_timed_governance",
        "feature_adjustable_limits", "feature_payment_ids", "feature_explicit_grants", "feature_no_ring_signatures"})
    keys.emplace_back(key);
  if (config.features.has(Feature::fisco2_rules)) keys.emplace_back("feature_fisco2_rules_v2");
  Json settings = Json::array();
  for (const std::string_view key : keys) {
    const Setting setting = setting_of(config, key).value_or(Setting());
    settings.push_back({{"key", key}, {"value", setting.value}, {"since", setting.enabled_at}});
  }
  return settings;
}

Json block_summary(const port::BlockView& block, const Names& names) {
  const BlockHeader& header = block.header;
  const auto sealer = static_cast<std::size_t>(header.sealer);
  const bool has_proposer = !is_genesis(header) && sealer < header.sealer_list.size();
  const bool is_old = is_imported(header);
  return {{"number", header.number},
          {"hash", to_hex0x(is_old ? web3_hash_of(header, block.hash) : block.hash)},
          {"is_imported", is_old},
          {"time_ms", header.timestamp_ms},
          {"transaction_count", block.transaction_hashes.size()},
          {"gas_used", header.gas_used},
          {"proposer", has_proposer ? member_name(names, header.sealer_list[sealer]) : ""}};
}

void add_hit(Json& hits, const char* kind, const Json& id, const std::string& group, const std::string& name = {}) {
  hits.push_back({{"kind", kind}, {"id", id}, {"group", group}, {"name", name}});
}

// Accepts 1,234, #1234 and 0x4d2.
std::optional<BlockNumber> block_number_in(std::string text) {
  std::erase_if(text, [](char c) { return c == ',' || c == '#' || c == ' '; });
  const auto number = U256::from_text(text);
  if (!number || *number > U256(std::numeric_limits<BlockNumber>::max())) return std::nullopt;
  return static_cast<BlockNumber>(number->limbs[0]);
}

// Pruned data counts as a hit, so that its page can explain why it is unavailable.
template <class T>
bool is_in_chain(const Result<T>& found) {
  return found || found.error().code == Code::not_supported;
}

void search_hash(const Call& call, const Hash& hash, Json& hits) {
  for (const Ledger& ledger : call.node.ledgers())
    if (const auto tx = port::ask(ledger.endpoint.node, port::GetTransaction{hash}); is_in_chain(tx))
      add_hit(hits, "transaction", to_hex0x(hash), ledger.id());
    else if (const auto found = port::ask(ledger.endpoint.node, port::GetBlock{hash}))
      add_hit(hits, "block", found->header.number, ledger.id());
}

void search_members(const Call& call, const port::GetGroupInfo::Reply& info, std::string_view lower, Json& hits) {
  constexpr std::size_t kDigitsMin = 8;
  const Names names = names_in(call, info);
  const std::string_view digits = lower.starts_with("0x") ? lower.substr(2) : lower;
  for (const NodeId& node : members_of(info.config)) {
    const std::string id = to_hex(node), name = member_name(names, node);
    if (in_lower_case(name) == lower || (digits.size() >= kDigitsMin && id.starts_with(digits)))
      add_hit(hits, "node", id, call.ledger.id(), name);
  }
}

}  // namespace

Result<Json> status(const Call& call) {
  const auto now = TRY(call.ask(port::GetStatus{}));
  const auto info = TRY(call.ask(port::GetGroupInfo{}));
  const GroupConfig& config = info.config;
  std::uint64_t weight = 0;
  for (const Sealer& sealer : config.sealers) weight += sealer.weight;
  Json raised = Json::array();
  for (const Alert& alert : call.watch.raised()) raised.push_back(alert_json(alert));
  const Pace pace = call.watch.pace(call.ledger.id());
  const node::IndexProgress index = call.ledger.index->progress();
  return Json{{"group", config.group_id},
              {"chain", config.chain_id},
              {"started_ms", call.kept.started_ms},
              {"chain_id", config.web3_chain_id},
              {"is_sm", config.suite == Suite::sm},
              {"consensus", name_of(consensus_of(config))},
              {"is_governed", config.features.has(Feature::governance)},
              {"is_stale", now.is_stale},
              {"number", now.number},
              {"hash", to_hex0x(now.block_hash)},
              {"epoch", now.epoch},
              {"view", now.view},
              {"pending", now.pending},
              {"transaction_count", now.transaction_count},
              {"failed_count", now.failed_transaction_count},
              {"rate", pace.rate.value_or(0)},
              {"is_rate_measured", pace.rate.has_value()},
              {"latency_ms", pace.latency_ms ? Json(*pace.latency_ms) : Json()},
              {"quorum", quorum_weight(consensus_of(config), weight)},
              {"members", members_json(info, now, names_in(call, info))},
              {"settings", settings_json(config)},
              {"alerts", std::move(raised)},
              {"indexed", index.depth == node::IndexDepth::off ? Json() : Json(index.number)},
              {"tokens_indexed", index.depth == node::IndexDepth::off ? Json() : Json(index.token_number)}};
}

Result<Json> quorum(const Call& call) {
  const auto info = TRY(call.ask(port::GetGroupInfo{}));
  const auto weight = static_cast<std::uint64_t>(call.arguments.number_or("weight", 0));
  return Json{{"quorum", quorum_weight(consensus_of(info.config), weight)}};
}

Result<Json> blocks(const Call& call) {
  const auto head = TRY(call.ask(port::GetHead{}));
  const Names names = names_in(call, TRY(call.ask(port::GetGroupInfo{})));
  const BlockNumber end = std::min(head.number + 1, call.arguments.number_or("before", head.number + 1));
  const BlockNumber first = std::max<BlockNumber>(0, end - page_count(call));
  Json found = Json::array();
  for (BlockNumber number = end - 1; number >= first; --number) {
    const auto one = call.ask(port::GetBlock{number});
    if (!one && one.error().code == Code::not_supported && !found.empty())  // the next page says that it is not kept
      return Json{{"items", std::move(found)}, {"older", number + 1}};
    if (!one) return pass(one);
    found.push_back(block_summary(*one, names));
  }
  return Json{{"items", std::move(found)}, {"older", first > 0 ? Json(first) : Json()}};
}

Result<Json> block(const Call& call) {
  const auto found = TRY(call.ask(port::GetBlock{call.arguments.number_or("number", 0)}));
  const BlockHeader& header = found.header;
  const auto info = TRY(call.ask(port::GetGroupInfo{}));
  const Names names = names_in(call, info);
  const auto has = [](const std::vector<IndexedSignature>& signatures, std::size_t place) {
    return std::ranges::count(signatures, place, &IndexedSignature::node) != 0;
  };
  Json sealers = Json::array();
  for (std::size_t i = 0; i < std::min(header.sealer_list.size(), header.weights.size()); ++i)
    sealers.push_back({{"id", to_hex(header.sealer_list[i])},
                       {"name", member_name(names, header.sealer_list[i])},
                       {"weight", header.weights[i]},
                       {"has_signed", has(found.certificate.signatures, i) || has(found.header_signatures, i)}});
  Json answer = block_summary(found, names);
  answer.update({{"web3_hash", to_hex0x(web3_hash_of(header, found.hash))},
                 {"parent_hash", to_hex0x(header.parent_hash)},
                 {"state_root", to_hex0x(header.state_root)},
                 {"transactions_root", to_hex0x(header.transactions_root)},
                 {"receipts_root", to_hex0x(header.receipts_root)},
                 {"epoch", found.certificate.epoch},
                 {"view", found.certificate.view},
                 {"sealers", std::move(sealers)}});
  if (const auto old = imported_block_of(header))  // Users know such a block from the old chain's explorers.
    answer.update({{"parent_hash", to_hex0x(old->parent_hash)},
                   {"transactions_root", to_hex0x(old->transactions_root)},
                   {"receipts_root", to_hex0x(old->receipts_root)}});
  if (const auto head = ethereum_head_of(header); head && header.number > 0 && header.number == info.genesis_number)
    answer["parent_hash"] = to_hex0x(head->parent_hash);
  return answer;
}

Result<Json> account(const Call& call) {
  const Address address = Address::of(call.arguments.bytes("address"));
  const auto found = TRY(call.ask(port::GetAccount{.address = address, .skips_pool = true}));
  Json answer{{"balance", found.balance.to_decimal()},
              {"nonce", found.nonce},
              {"code_size", found.code.size()},
              {"creator", nullptr},
              {"created_by", nullptr}};
  if (found.code.empty()) return answer;
  if (const auto creation = port::ask(call.ledger.endpoint.index, port::FindCreator{address}).value_or(std::nullopt))
    answer.update({{"creator", to_hex0x(creation->creator)}, {"created_by", to_hex0x(creation->transaction)}});
  return answer;
}

Result<Json> search(const Call& call) {
  const std::string text = call.arguments.text("text"), lower = in_lower_case(text);
  if (const std::string wrong = wrong_checksum(text); !wrong.empty()) return fail(Code::bad_request, "{}", wrong);
  const std::string& group = call.ledger.id();
  Json hits = Json::array();
  if (const auto hash = fixed_from_hex<Hash::kSize>(lower)) search_hash(call, *hash, hits);
  else if (const auto address = fixed_from_hex<Address::kSize>(lower))
    add_hit(hits, "address", to_hex0x(*address), group);
  else if (const auto number = block_number_in(lower); number && is_in_chain(call.ask(port::GetBlock{*number})))
    add_hit(hits, "block", *number, group);
  if (text.starts_with('/')) add_hit(hits, "path", text, group);
  if (const auto info = call.ask(port::GetGroupInfo{})) search_members(call, *info, lower, hits);
  const auto named = TRY(call.database.run(
      "SELECT address, label FROM labels WHERE ledger = ?1 AND instr(lower(label), ?2) ORDER BY length(label), label "
      "LIMIT 25",
      {group, lower}));
  for (const Json& row : named) add_hit(hits, "address", row.at("address"), group, row.value("label", ""));
  if (hits.empty()) TRY(call.ask(port::GetHead{.must_be_current = true}));  // A stale node cannot say "no results".
  return hits;
}

Result<Json> rebuild_index(const Call& call) {
  if (call.ledger.index->progress().depth == node::IndexDepth::off)
    return fail(Code::not_supported, "indexing is disabled; set [console] index = transactions to enable it");
  call.ledger.index->rebuild();
  return Json::object();
}

bool is_relayed(std::string_view method) {
  return !method.starts_with("eth_send") && !method.contains("Filter") && !method.contains("subscribe");
}

std::string call_web3(const Call& call, const std::string& method, const Json& params) {
  std::unique_lock lock(call.kept.mutex);
  auto facade = call.kept.web3.find(call.ledger.id());
  if (facade == call.kept.web3.end()) {
    rpc::GroupEndpoint uncounted = call.ledger.endpoint;
    uncounted.traffic = std::make_shared<rpc::ClientTraffic>();
    facade =
        call.kept.web3
            .emplace(call.ledger.id(), rpc::web3_facade(call.node.config.rpc, uncounted, call.kept.unseen_metrics).http)
            .first;
  }
  lock.unlock();
  std::promise<std::string> promise;
  auto future = promise.get_future();
  facade->second.handle(
      json_text(
          {{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", params.is_null() ? Json::array() : params}}),
      [promise = std::move(promise)](std::string answer) mutable { promise.set_value(std::move(answer)); });
  return future.get();
}

Result<Json> web3(const Call& call) {
  const std::string method = call.arguments.text("method");
  if (!is_relayed(method))
    return fail(Code::not_supported, "{} is available only on the Web3 port; use `send` to submit transactions here",
                method);
  return call_web3(call, method, call.arguments["params"]);
}

static Result<void> record_received(auth::AuditLog& log, const Call& call, const Hash& hash) {
  auth::AuditEvent event = audit_event_of(call.visitor, {.method = "send", .note = call.note});
  event.group = call.arguments.text("group");
  event.outcome = "received";
  event.transaction = to_hex0x(hash);
  std::promise<Result<void>> durable;
  auto result = durable.get_future();
  log.record(std::move(event));
  log.when_durable(
      [durable = std::move(durable)](Result<void> synced) mutable { durable.set_value(std::move(synced)); });
  return result.get();
}

Result<Json> send(const Call& call) {
  const TransactionKind kind = call.arguments.flag("native") ? TransactionKind::native : TransactionKind::web3;
  Bytes encoded = call.arguments.bytes("transaction");
  const auto decoded = decode_transaction(call.ledger.endpoint.suite, kind, encoded);
  if (decoded) call.note.sender = to_hex0x(decoded->sender);
  if (call.node.gate != nullptr) TRY(call.node.gate->check_sending());
  auth::AuditLog* log = call.node.audit();
  if (decoded && log != nullptr && log->writes_ahead()) TRY(record_received(*log, call, decoded->hash));
  const auto hash = TRY(call.ask(port::SubmitTransaction{{kind, std::move(encoded)}}));
  return Json{{"hash", to_hex0x(hash)}};
}

}  // namespace hanse::console
