// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/event_request.hpp"

#include <simdjson.h>

#include "access/rpc/confined/visibility.hpp"
#include "base/hex.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/ports/log_match.hpp"

namespace hanse::rpc::fisco {
namespace {

using simdjson::dom::element;

constexpr std::size_t kTopicsMax = 4;

template <class T>
bool read(const element& object, std::string_view key, T& out) {
  return object[key].get(out) == simdjson::SUCCESS;
}

template <std::size_t N>
bool add(const element& text, std::vector<FixedBytes<N>>& out) {
  std::string_view hex;
  if (text.get(hex) != simdjson::SUCCESS) return false;
  const auto value = fixed_from_hex<N>(hex);
  if (value) out.push_back(*value);
  return value.has_value();
}

// Adds a contract, which is named by its address or its path.
bool add(const element& text, EventRequest& out) {
  std::string_view name;
  auto path = text.get(name) == simdjson::SUCCESS ? canonical_contract_path(name) : std::nullopt;
  if (!path) return add(text, out.logs.addresses);
  out.paths.push_back(std::move(*path));
  return true;
}

// A list, one text, or nothing.
bool add_any(const element& value, auto& out) {
  simdjson::dom::array list;
  if (value.is_null()) return true;
  if (value.get(list) != simdjson::SUCCESS) return add(value, out);
  for (const element item : list)
    if (!add(item, out)) return false;
  return true;
}

bool read_topics(const element& params, port::GetLogs& logs) {
  element all;
  simdjson::dom::array positions;
  if (!read(params, "topics", all) || all.is_null()) return true;
  if (all.get(positions) != simdjson::SUCCESS) return false;
  for (const element position : positions)
    if (logs.topics.size() == kTopicsMax || !add_any(position, logs.topics.emplace_back())) return false;
  while (!logs.topics.empty() && logs.topics.back().empty()) logs.topics.pop_back();  // a log may have fewer
  return true;
}

EventStatus read_params(const element& request, EventRequest& out) {
  element params;
  if (!read(request, "params", params) || !params.is_object()) return EventStatus::invalid_params;
  std::int64_t from = kLatest, to = kLatest;
  for (const auto& [key, number] : {std::pair{"fromBlock", &from}, {"toBlock", &to}})
    if (!read(params, key, *number) && params[key].error() != simdjson::NO_SUCH_FIELD)
      return EventStatus::invalid_params;
  return read_event_filter(params, from > 0 ? from : kLatest, to > 0 ? to : kEndless, out);  // as FISCO BCOS takes 0
}

EventRequest parse(std::string_view payload, EventStatus (*read_rest)(const element&, EventRequest&)) {
  EventRequest request{.status = EventStatus::invalid_request};
  simdjson::dom::parser parser;
  element json;
  std::string_view id, group_id;
  if (parse_document(parser, payload).get(json) != simdjson::SUCCESS || !read(json, "id", id) ||
      id.size() > kEventIdBytesMax)
    return request;
  request.id = id;
  if (!read(json, "group", group_id)) return request;
  request.group_id = group_id;
  request.status = read_rest(json, request);
  return request;
}

}  // namespace

EventStatus read_event_filter(const element& filter, BlockNumber first, BlockNumber last, EventRequest& out) {
  out.logs.first = first;
  out.logs.last = last;
  if (first > last) return EventStatus::invalid_range;
  element addresses;
  if (read(filter, "addresses", addresses) && !add_any(addresses, out)) return EventStatus::invalid_params;
  return read_topics(filter, out.logs) ? EventStatus::ok : EventStatus::invalid_params;
}

EventRequest parse_subscribe(std::string_view payload) { return parse(payload, read_params); }
EventRequest parse_unsubscribe(std::string_view payload) {
  return parse(payload, [](const element&, EventRequest&) { return EventStatus::ok; });
}

std::string event_answer(const std::string& id, EventStatus status) {
  return JsonWriter()
      .begin_object()
      .key("id")
      .text(id)
      .key("status")
      .number(static_cast<std::int64_t>(status))
      .end_object()
      .take();
}

BlockLogs::BlockLogs(std::vector<port::GetLogs::Entry> all) : entries(std::move(all)), places(entries.size()) {
  for (std::size_t i = 1; i < entries.size(); ++i)
    if (entries[i].transaction_index == entries[i - 1].transaction_index) places[i] = places[i - 1] + 1;
}

std::vector<std::size_t> matching_logs(const BlockLogs& block, const port::GetLogs& wanted,
                                       const auth::Confinement* confinement) {
  std::vector<std::size_t> matches;
  for (std::size_t i = 0; i < block.entries.size(); ++i) {
    const LogEntry& log = block.entries[i].log;
    if (port::matches(log, wanted) && (confinement == nullptr || confined::is_visible(*confinement, log)))
      matches.push_back(i);
  }
  return matches;
}

std::string event_news(const std::string& id, const BlockLogs& block, std::span<const std::size_t> matches) {
  JsonWriter json;
  json.begin_object().key("id").text(id).key("status").number(std::int64_t{0}).key("result").begin_array();
  for (const std::size_t i : matches) {
    const port::GetLogs::Entry& entry = block.entries[i];
    json.begin_object().key("blockNumber").number(entry.block_number).key("address");
    json.text(entry.path.empty() ? to_hex(entry.log.address) : entry.path);
    json.key("data").hex(entry.log.data).key("logIndex").number(std::uint64_t{block.places[i]});
    json.key("transactionHash")
        .hex(entry.transaction_hash)
        .key("transactionIndex")
        .number(std::uint64_t{entry.transaction_index});
    json.key("topics").begin_array();
    for (const Hash& topic : entry.log.topics) json.hex(topic);
    json.end_array().end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::rpc::fisco
