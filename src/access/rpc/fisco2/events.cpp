// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/events.hpp"

#include <simdjson.h>

#include "access/rpc/fisco2/shapes.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco2 {
namespace {

using fisco::EventStatus;
using simdjson::dom::element;

// Clients write numbers as strings or as numbers. Returns an empty string for a missing member.
std::string member_text(const element& object, std::string_view key) {
  std::string_view text;
  std::int64_t number = 0;
  if (object[key].get(text) == simdjson::SUCCESS) return std::string(text);
  return object[key].get(number) == simdjson::SUCCESS ? std::to_string(number) : "";
}

std::optional<BlockNumber> block_member(const element& object, std::string_view key, BlockNumber latest) {
  const std::string text = member_text(object, key);
  if (text.empty() || text == "latest") return latest;
  const auto number = parse_number(text);
  return number && *number >= 0 ? number : std::nullopt;
}

std::string events_json(const std::string& id, const fisco::BlockLogs& block, std::span<const std::size_t> matches) {
  JsonWriter json;
  json.begin_object().key("filterID").text(id).key("result").raw("0").key("logs").begin_array();
  for (const std::size_t i : matches) {
    const port::GetLogs::Entry& entry = block.entries[i];
    json.begin_object().key("blockNumber").text(std::to_string(entry.block_number));
    json.key("blockHash").hex(entry.block_hash).key("transactionHash").hex(entry.transaction_hash);
    json.key("transactionIndex").quantity(std::uint64_t{entry.transaction_index});
    json.key("logIndex").quantity(std::uint64_t{block.places[i]}).key("address").hex(entry.log.address);
    json.key("data").hex(entry.log.data).key("topics").begin_array();
    for (const Hash& topic : entry.log.topics) json.hex(topic);
    json.end_array().end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace

fisco::EventRequest parse_event_request(std::string_view json) {
  fisco::EventRequest request{.status = EventStatus::invalid_request, .format = {events_json, event_response}};
  simdjson::dom::parser parser;
  element object;
  if (parse_document(parser, json).get(object) != simdjson::SUCCESS) return request;
  std::string id = member_text(object, "filterID");
  if (id.empty() || id.size() > fisco::kEventIdBytesMax) return request;
  request.id = std::move(id);
  request.group_id = member_text(object, "groupID");
  const auto first = block_member(object, "fromBlock", fisco::kLatest);
  const auto last = block_member(object, "toBlock", fisco::kEndless);
  request.status =
      first && last ? fisco::read_event_filter(object, *first, *last, request) : EventStatus::invalid_params;
  return request;
}

std::string event_response(const std::string& id, EventStatus status) {
  JsonWriter json;
  json.begin_object().key("filterID").text(id).key("result").number(static_cast<std::int64_t>(status));
  return json.key("logs").raw("[]").end_object().take();
}

}  // namespace hanse::rpc::fisco2
