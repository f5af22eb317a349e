// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/payment_calls.hpp"
#include "protocol/authority.hpp"
#include "protocol/contract_path.hpp"
#include "server/console/contract_patterns.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

using node::index::Position;

constexpr BlockNumber kBlocksScannedMax = 2'000;  // for one page: most blocks of a quiet chain may be empty
constexpr std::size_t kFilteredPerPage = 300;
constexpr std::size_t kEventsOfPage = 100, kEventsInList = 20, kPaymentsInList = 2;
constexpr int kIntersectionStepsMax = 2'000;  // for one page
constexpr std::size_t kMovementsShownMax = 1'000;
constexpr std::size_t kDataShownMax = 64u << 10, kDataInListMax = 2'048;

std::string hex_of_first(BytesView bytes, std::size_t count) {
  return to_hex0x(bytes.first(std::min(bytes.size(), count)));
}

Json event_json(const LogEntry& log, std::size_t place, std::size_t data_max) {
  Json topics = Json::array();
  for (const Hash& topic : log.topics) topics.push_back(to_hex0x(topic));
  return {{"place", place},
          {"address", to_hex0x(log.address)},
          {"topics", std::move(topics)},
          {"data", hex_of_first(log.data, data_max)},
          {"data_size", log.data.size()}};
}

Json transaction_summary(Suite suite, const port::TransactionView& view) {
  const Transaction& tx = view.transaction;
  Json summary{{"hash", to_hex0x(tx.hash)},      {"from", to_hex0x(tx.sender)},        {"to", hex_or_null(tx.to)},
               {"value", tx.value.to_decimal()}, {"input", hex_of_first(tx.input, 4)}, {"block", nullptr}};
  summary["path"] = canonical_contract_path(tx.path).value_or("");
  summary["authorization_count"] = tx.authorizations.size();
  if (const auto& receipt = view.receipt)
    summary.update({{"block", receipt->block_number},
                    {"place", receipt->transaction_index},
                    {"time_ms", view.block_time_ms},
                    {"status", receipt->status},
                    {"reported_failures", count_reported_failures(suite, tx.input, *receipt)},
                    {"gas_used", receipt->gas_used},
                    {"created", receipt->status == 0 ? hex_or_null(receipt->contract_address) : Json()},
                    {"event_count", receipt->logs.size()}});
  return summary;
}

// Adds the first payments that the transaction asks for. With an account, it skips those between other accounts.
void add_requested_payments(const Transaction& tx, const std::optional<Address>& account, std::size_t count,
                            Json& summary) {
  const bool wants_all = !account || account == tx.sender || account == tx.to;
  Json items = Json::array();
  for (const node::index::RequestedPayment& one : node::index::requested_payments(tx))
    if (items.size() < count && (wants_all || account == one.from || account == one.to))
      items.push_back({{"from", to_hex0x(one.from)},
                       {"to", to_hex0x(one.to)},
                       {"amount", one.amount.to_decimal()},
                       {"reference", one.reference}});
  if (!items.empty()) summary["requested_payments"] = std::move(items);
}

Json authorizations_json(const Transaction& tx) {
  Json all = Json::array();
  for (const Authorization& one : tx.authorizations)
    all.push_back({{"authority", hex_or_null(authority_of(one))},
                   {"delegate", to_hex0x(one.address)},
                   {"chain_id", one.chain_id.to_decimal()},
                   {"nonce", std::to_string(one.nonce)}});
  return all;
}

// Counts the failed calls whose callers all succeeded. Static calls are omitted, because contracts probe with them.
std::size_t count_caught_failures(const std::vector<rpc::TracedCall>& calls) {
  std::size_t count = 0;
  std::optional<std::uint32_t> failed_depth;
  for (const rpc::TracedCall& one : calls) {
    if (failed_depth && one.depth > *failed_depth) continue;
    failed_depth = one.error.empty() ? std::nullopt : std::optional(one.depth);
    if (failed_depth && one.depth > 0 && one.type != "STATICCALL") ++count;
  }
  return count;
}

// Returns the first events that the address emitted or that have it as a topic, and how many more there are.
Json events_about(const Receipt& receipt, const Address& address) {
  const auto names_it = [&](const Hash& topic) { return equal(BytesView(topic).last(Address::kSize), address); };
  Json events = Json::array();
  std::size_t omitted = 0;
  for (std::size_t i = 0; i < receipt.logs.size(); ++i) {
    const LogEntry& log = receipt.logs[i];
    if (log.address != address && std::ranges::none_of(log.topics, names_it)) continue;
    if (events.size() < kEventsInList) events.push_back(event_json(log, i, kDataInListMax));
    else ++omitted;
  }
  return {{"events", std::move(events)}, {"omitted_events", omitted}};
}

std::optional<Address> address_argument(const Call& call, std::string_view name) {
  return call.arguments.has(name) ? std::optional(Address::of(call.arguments.bytes(name))) : std::nullopt;
}

// Returns the first transfers that pass the list's filters, and how many more there are. The event that follows a
// transfer is included, because it may be the reference.
Json transfers_about(const Call& call, const Receipt& receipt) {
  const node::index::TransferDecoder decoder(call.ledger.endpoint.suite);
  const auto address = address_argument(call, "address"), token = address_argument(call, "token");
  const std::string direction = call.arguments.text("direction");
  Json events = Json::array();
  std::size_t count = 0;
  for (std::size_t i = 0; i < receipt.logs.size(); ++i) {
    const LogEntry& log = receipt.logs[i];
    const auto parties = decoder.parties_of(log);
    if (!parties || (token && token != log.address)) continue;
    const bool is_wanted = (direction != "in" && address == parties->from) ||
                           (direction != "out" && address == parties->to) ||
                           (direction.empty() && address == log.address);
    if (!is_wanted) continue;
    ++count;
    if (count > kEventsInList) continue;
    events.push_back(event_json(log, i, kDataInListMax));
    if (i + 1 == receipt.logs.size()) break;
    const LogEntry& next = receipt.logs[i + 1];
    if (next.address == log.address && next.data.size() <= kDataInListMax && !decoder.parties_of(next))
      events.push_back(event_json(next, i + 1, kDataInListMax));
  }
  return {{"events", std::move(events)}, {"omitted_events", count - std::min(count, kEventsInList)}};
}

// Returns the transactions with transfers of both the account and the token. Each list skips to the other's next
// entry, so a rare token of a busy account is found in few steps, and the reverse too.
Result<node::index::Found> newest_of_both(const kv::Snapshot& rows, const Address& account, const Address& token,
                                          Position before, std::size_t count, Position first) {
  using namespace node::index;
  Found found{.older = before};
  for (int step = 0; step < kIntersectionStepsMax && found.older && found.positions.size() < count; ++step) {
    // A page of no entries ends directly after the next entry.
    const auto of_account = TRY(newest_before(rows, account, kInTransfer, *found.older, 0, first)).older;
    found.older = TRY(newest_before(rows, token, kInTransfer, of_account.value_or(0), 0, first)).older;
    if (!found.older || found.older != of_account) continue;
    found.older = *of_account - 1;
    found.positions.push_back(*found.older);
  }
  return found;
}

Result<node::index::Found> newest_in_chain(const Call& call, BlockNumber first, Position before, std::size_t count) {
  using namespace node::index;
  const auto head = TRY(call.ask(port::GetHead{}));
  const BlockNumber lowest = std::max(first, call.arguments.number_or("block", 1)),
                    highest = std::min({head.number, block_of(before), call.arguments.number_or("block", head.number)});
  Found found;
  for (BlockNumber number = highest; number >= lowest; --number) {
    if (highest - number == kBlocksScannedMax) {
      found.older = position_of(number + 1);
      return found;
    }
    const auto block = call.ask(port::GetBlock{number});
    if (!block && block.error().code == Code::not_supported && number < highest) {
      found.older = position_of(number + 1) - 1;
      return found;
    }
    if (!block) return pass(block);
    for (auto place = static_cast<std::uint32_t>(block->transaction_hashes.size()); place-- > 0;) {
      const Position position = position_of(number, place);
      if (position >= before) continue;
      if (found.positions.size() == count) {
        found.older = position + 1;
        return found;
      }
      found.positions.push_back(position);
    }
  }
  return found;
}

Result<node::index::Found> newest_of_address(const Call& call, BlockNumber lowest, Position before, std::size_t count) {
  using namespace node::index;
  const std::string only = call.arguments.text("only");
  const Address address = Address::of(call.arguments.bytes("address"));
  const unsigned parts = only == "transfers" ? kInTransfer : kEmitted;
  const auto token = address_argument(call, "token");
  Result<Found> found;
  TRY(call.ledger.index->read([&](const kv::Snapshot& rows) {
    if (token) found = newest_of_both(rows, address, *token, before, count, position_of(lowest));
    else if (only.empty()) found = history_before(rows, address, before, count, position_of(lowest));
    else found = newest_before(rows, address, parts, before, count, position_of(lowest));
  }));
  if (!found || found->older) return found;
  // The index starts at the first unpruned block. Its last page links to one that reports the pruning.
  const auto first = call.ask(port::GetBlockReceipts{std::max<BlockNumber>(lowest, 1)});
  if (first || first.error().code != Code::not_supported) return found;
  if (found->positions.empty())
    return fail(Code::not_supported, "earlier blocks are not indexed: {}", first.error().text);
  found->older = found->positions.back();
  return found;
}

Position position_before(const Call& call) {
  return static_cast<Position>(call.arguments.number_or("before", node::index::kPositionEnd));
}

// Returns the first block at or after a time, or the next block's number if there is none. If that block may have been
// pruned, the result is a pruned block, so that a list reports the gap.
Result<BlockNumber> first_block_since(const Call& call, TimeMs time_ms) {
  BlockNumber earlier = 0, later = TRY(call.ask(port::GetHead{})).number + 1;
  bool is_earlier_pruned = false;
  while (later - earlier > 1) {
    const BlockNumber middle = earlier + (later - earlier) / 2;
    const auto block = call.ask(port::GetBlock{middle});
    if (!block && block.error().code != Code::not_supported) return pass(block);
    if (block && block->header.timestamp_ms >= time_ms) {
      later = middle;
    } else {
      earlier = middle;
      is_earlier_pruned = !block;
    }
  }
  return is_earlier_pruned ? earlier : later;
}

Result<node::index::Found> find_candidates(const Call& call, std::size_t count) {
  const Arguments& arguments = call.arguments;
  BlockNumber first = 0;
  Position before = position_before(call);
  if (arguments.has("since_ms")) first = TRY(first_block_since(call, arguments.number_or("since_ms", 0)));
  if (arguments.has("until_ms")) {
    const BlockNumber end = TRY(first_block_since(call, arguments.number_or("until_ms", 0)));
    before = std::min(before, node::index::position_of(end));
  }
  if (arguments.has("direction") || arguments.has("status")) count = std::max(count, kFilteredPerPage);
  return arguments.has("address") ? newest_of_address(call, first, before, count)
                                  : newest_in_chain(call, first, before, count);
}

struct Flow {
  bool is_in = false;
  bool is_out = false;
};
using CoinFlows = std::map<Position, Flow>;

// Returns the transactions in which the address received coins, or paid any besides its fee.
Result<CoinFlows> read_coin_flows(const Call& call, std::span<const Position> positions) {
  const Address address = Address::of(call.arguments.bytes("address"));
  CoinFlows flows;
  const auto read_flows = [&](const kv::Snapshot& rows) -> Result<void> {
    for (const Position position : positions) {
      const auto movements = TRY(node::index::read_movements(rows, position));
      for (const CoinMovement& one : movements) {
        if (one.to == address) flows[position].is_in = true;
        if (one.from == address && one.kind != MovementKind::fee) flows[position].is_out = true;
      }
    }
    return {};
  };
  Result<void> read;
  TRY(call.ledger.index->read([&](const kv::Snapshot& rows) { read = read_flows(rows); }));
  if (!read) return pass(read);
  return flows;
}

// The direction is that of the address's coins. If none moved, the tokens and the sender decide.
Flow flow_of(const Call& call, const port::TransactionView& view, const CoinFlows& coin_flows) {
  const Receipt& receipt = *view.receipt;
  const auto coins = coin_flows.find(node::index::position_of(receipt.block_number, receipt.transaction_index));
  if (coins != coin_flows.end()) return coins->second;
  const Address address = Address::of(call.arguments.bytes("address"));
  const node::index::TransferDecoder decoder(call.ledger.endpoint.suite);
  Flow tokens;
  for (const LogEntry& log : receipt.logs) {
    const auto parties = decoder.parties_of(log);
    if (parties && parties->to == address) tokens.is_in = true;
    if (parties && parties->from == address) tokens.is_out = true;
  }
  const bool is_out = tokens.is_out || view.transaction.sender == address;
  return {.is_in = tokens.is_in || !is_out, .is_out = is_out};
}

bool passes_filters(const Call& call, const port::TransactionView& view, const CoinFlows& coin_flows) {
  const Arguments& arguments = call.arguments;
  if (arguments.has("status") && (view.receipt->status == 0) != (arguments["status"] == "success")) return false;
  if (!arguments.has("direction") || arguments.text("only") == "transfers") return true;
  const Flow flow = flow_of(call, view, coin_flows);
  return arguments["direction"] == "out" ? flow.is_out : flow.is_in;
}

Result<std::shared_ptr<const std::vector<rpc::TracedCall>>> traced_calls(const Call& call) {
  const Hash hash = Hash::of(call.arguments.bytes("hash"));
  const auto view = TRY(call.ask(port::GetTransaction{hash}));
  const std::string name = to_hex(hash) + to_hex(view.block_hash);
  std::unique_lock lock(call.kept.mutex);
  if (call.kept.traced == name) {
    call.kept.traced_at = std::chrono::steady_clock::now();
    return call.kept.calls;
  }
  lock.unlock();
  const auto text =
      TRY(call.ask(port::TraceTransaction{hash, {.tracer = port::TracerKind::calls, .timeout_ms = 30'000}}));
  auto calls = TRY(rpc::list_calls(text));
  lock.lock();
  call.kept.traced = name;
  call.kept.traced_at = std::chrono::steady_clock::now();
  return call.kept.calls = std::make_shared<const std::vector<rpc::TracedCall>>(std::move(calls));
}

// `paid` excludes `fee`. A sum wraps around only if one transaction moves more than 2^256 wei.
Json account_amounts(std::span<const CoinMovement> movements, const Address& account) {
  U256 received, paid, fee;
  for (const CoinMovement& one : movements) {
    if (one.to == account) std::ignore = add_to(received, one.amount);
    if (one.from == account) std::ignore = add_to(one.kind == MovementKind::fee ? fee : paid, one.amount);
  }
  return {{"received", received.to_decimal()}, {"paid", paid.to_decimal()}, {"fee", fee.to_decimal()}};
}

// Adds to each transaction what the account received and paid, and to the page which blocks are unknown.
Result<void> add_account_coins(const kv::Snapshot& rows, const Address& account, Json& page) {
  using namespace node::index;
  const CoinCoverage coverage = TRY(read_coin_coverage(rows));
  for (Json& item : page["items"]) {
    const auto block = item["block"].get<BlockNumber>();
    const auto movements = TRY(read_movements(rows, position_of(block, item["place"].get<std::uint32_t>())));
    item["coins"] = coverage.covers(block) ? account_amounts(movements, account) : Json();
  }
  Json gaps = Json::array();
  for (const auto& [first, last] : coverage.gaps) gaps.push_back(Json::array({first, last}));
  if (const auto head = TRY(read_head(rows)); head && head->number > coverage.last)
    gaps.push_back(Json::array({coverage.last + 1, head->number}));
  page["coin_gaps"] = std::move(gaps);
  if (coverage.covers(0)) page["genesis_balance"] = TRY(read_genesis_balance(rows, account)).to_decimal();
  return {};
}

// Returns nothing if the index lacks the block and the node cannot execute it again.
std::optional<std::vector<CoinMovement>> find_movements(const Call& call, const Receipt& receipt) {
  using namespace node::index;
  const BlockNumber block = receipt.block_number;
  std::optional<std::vector<CoinMovement>> found;
  const auto read = [&](const kv::Snapshot& rows) {
    auto stored = read_movements(rows, position_of(block, receipt.transaction_index));
    if (stored && read_coin_coverage(rows).value_or(CoinCoverage()).covers(block)) found = std::move(*stored);
  };
  if (call.ledger.index->progress().coin_number >= block && call.ledger.index->read(read) && found) return found;
  auto blocks = request_coins(call.ledger.endpoint.node, block, block);
  if (!blocks || !blocks->front().gap.empty()) return std::nullopt;
  found = std::move(blocks->front().movements);
  std::erase_if(*found, [&](const CoinMovement& one) { return one.transaction != receipt.transaction_index; });
  return found;
}

Json movements_json(const std::optional<std::vector<CoinMovement>>& movements) {
  if (!movements) return {};
  Json items = Json::array();
  for (const CoinMovement& one : std::span(*movements).first(std::min(movements->size(), kMovementsShownMax)))
    items.push_back({{"kind", std::string(movement_name(one.kind))},
                     {"from", hex_or_null(one.from)},
                     {"to", hex_or_null(one.to)},
                     {"amount", one.amount.to_decimal()}});
  return {{"items", std::move(items)}, {"count", movements->size()}};
}

}  // namespace

Result<Json> transactions(const Call& call) {
  const Arguments& arguments = call.arguments;
  if (arguments.has("address") ? arguments.has("block") : arguments.has("only"))
    return fail(Code::bad_request, "`only` requires `address`, and `block` cannot be combined with `address`");
  if (arguments.has("direction") && !arguments.has("address"))
    return fail(Code::bad_request, "`direction` requires `address`");
  const bool lists_transfers = arguments.text("only") == "transfers";
  if (arguments.has("token") && !lists_transfers) return fail(Code::bad_request, "`token` requires `only=transfers`");
  const auto count = static_cast<std::size_t>(page_count(call));
  auto found = TRY(find_candidates(call, count));
  CoinFlows coin_flows;
  if (arguments.has("direction") && !arguments.has("only")) coin_flows = TRY(read_coin_flows(call, found.positions));
  Json items = Json::array();
  std::size_t visited = 0;
  const auto add = [&](const port::TransactionView& view) -> Result<void> {
    if (items.size() == count) return {};
    ++visited;
    if (!passes_filters(call, view, coin_flows)) return {};
    const auto address = address_argument(call, "address");
    Json item = transaction_summary(call.ledger.endpoint.suite, view);
    if (lists_transfers) item.update(transfers_about(call, *view.receipt));
    else if (arguments.has("only")) item.update(events_about(*view.receipt, *address));
    else add_requested_payments(view.transaction, address, kPaymentsInList, item);
    if (!lists_transfers || !item["events"].empty()) items.push_back(std::move(item));
    return {};
  };
  const std::size_t step = std::max<std::size_t>(count, kPageCountDefault);  // Each step reads its blocks again.
  while (items.size() < count && visited < found.positions.size()) {
    const auto next = std::span(found.positions).subspan(visited, std::min(step, found.positions.size() - visited));
    const auto read = node::visit_transactions(call.ledger.endpoint.node, next, add);
    if (!read && read.error().code == Code::not_supported && visited > 0) break;  // The next page reports the pruning.
    if (!read) return pass(read);
  }
  if (visited < found.positions.size()) found.older = found.positions[visited - 1];
  Json page{{"items", std::move(items)}, {"older", found.older ? Json(*found.older) : Json()}};
  if (!arguments.has("address") || arguments.has("only")) return page;
  Result<void> added;
  TRY(call.ledger.index->read([&](const kv::Snapshot& rows) {
    added = add_account_coins(rows, Address::of(arguments.bytes("address")), page);
  }));
  if (!added) return pass(added);
  return page;
}

Result<Json> transaction(const Call& call) {
  const auto view = TRY(call.ask(port::GetTransaction{Hash::of(call.arguments.bytes("hash"))}));
  const Transaction& tx = view.transaction;
  const bool is_native = tx.kind == TransactionKind::native;
  Json answer = transaction_summary(call.ledger.endpoint.suite, view);
  answer.update({{"input", to_hex0x(tx.input)},
                 {"is_native", is_native},
                 {"authorizations", authorizations_json(tx)},
                 {"nonce", is_native ? tx.nonce_text : std::to_string(tx.nonce)},
                 {"gas_limit", tx.gas_limit}});
  add_requested_payments(tx, std::nullopt, std::numeric_limits<std::size_t>::max(), answer);
  if (!view.receipt) return answer;
  const Receipt& receipt = *view.receipt;
  Json events = Json::array();
  for (auto i = static_cast<std::size_t>(call.arguments.number_or("from", 0));
       i < receipt.logs.size() && events.size() < kEventsOfPage; ++i)
    events.push_back(event_json(receipt.logs[i], i, kDataShownMax));
  const std::size_t omitted = receipt.logs.size() - events.size();
  answer.update({{"output", hex_of_first(receipt.output, kDataShownMax)},
                 {"message", receipt.message},
                 {"gas_price", receipt.effective_gas_price.to_decimal()},
                 {"events", std::move(events)},
                 {"omitted_events", omitted}});
  const auto movements = find_movements(call, receipt);
  answer["coin_movements"] = movements_json(movements);
  answer["coins"] = movements ? account_amounts(*movements, tx.sender) : Json();
  return answer;
}

Result<Json> trace(const Call& call) {
  const auto traced = TRY(traced_calls(call));
  const std::vector<rpc::TracedCall>& calls = *traced;
  Json items = Json::array();
  for (auto i = static_cast<std::size_t>(call.arguments.number_or("from", 0));
       i < calls.size() && std::ssize(items) < page_count(call); ++i) {
    const rpc::TracedCall& one = calls[i];
    items.push_back({{"place", i},
                     {"depth", one.depth},
                     {"type", one.type},
                     {"from", to_hex0x(one.from)},
                     {"to", hex_or_null(one.to)},
                     {"value", one.value.to_decimal()},
                     {"gas_used", one.gas_used},
                     {"input", hex_of_first(one.input, kDataInListMax)},
                     {"input_size", one.input.size()},
                     {"output", hex_of_first(one.output, kDataInListMax)},
                     {"error", one.error},
                     {"is_undone", one.is_undone}});
  }
  return Json{{"items", std::move(items)}, {"count", calls.size()}, {"caught_failures", count_caught_failures(calls)}};
}

Result<Json> contracts(const Call& call) {
  Result<std::vector<node::index::Creation>> found;
  const auto count = static_cast<std::size_t>(page_count(call));
  const auto read = call.ledger.index->read(
      [&](const kv::Snapshot& rows) { found = node::index::creations_before(rows, position_before(call), count); });
  if (!read || !found) return read ? pass(found) : pass(read);
  Json items = Json::array();
  for (const node::index::Creation& one : *found)
    items.push_back({{"address", to_hex0x(one.contract)},
                     {"creator", to_hex0x(one.creator)},
                     {"block", node::index::block_of(one.position)}});
  return Json{{"items", std::move(items)}, {"older", found->size() >= count ? Json(found->back().position) : Json()}};
}

}  // namespace hanse::console
