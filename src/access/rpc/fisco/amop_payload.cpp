// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/amop_payload.hpp"

#include <simdjson.h>

#include "access/amop/subscriptions.hpp"
#include "base/check.hpp"
#include "codec/json_document.hpp"

namespace hanse::rpc::fisco {
namespace {

constexpr std::size_t kTopicAt = 6;  // after the version, which is 0, and the topic's length

}  // namespace

Result<std::vector<std::string>> parse_topics(std::string_view payload) {
  simdjson::dom::parser parser;
  simdjson::dom::element json;
  simdjson::dom::array array;
  if (parse_document(parser, payload).get(json) != simdjson::SUCCESS || json["topics"].get(array) != simdjson::SUCCESS)
    return fail(Code::bad_request, "the subscription has no list of topics");
  std::vector<std::string> topics;
  for (const simdjson::dom::element each : array) {
    std::string_view topic;
    if (each.get(topic) != simdjson::SUCCESS) return fail(Code::bad_request, "a topic must be a string");
    topics.emplace_back(topic);
    if (topics.size() > amop::Subscriptions::kTopicsOfClientMax) break;  // one too many, which is counted there
  }
  return topics;
}

Result<amop::Message> decode_amop(std::string_view payload) {
  const auto byte = [&](std::size_t at) { return static_cast<std::uint8_t>(payload[at]); };
  const std::size_t length = payload.size() < kTopicAt ? 0 : byte(4) << 8 | byte(5);
  if (payload.size() < kTopicAt + length)
    return fail(Code::bad_frame, "AMOP message of {} bytes is too short for its {}-byte topic", payload.size(), length);
  return amop::Message{std::string(payload.substr(kTopicAt, length)), to_bytes(payload.substr(kTopicAt + length))};
}

std::string encode_amop(const amop::Message& message) {
  const std::size_t length = message.topic.size();
  CHECK(length <= 0xffff);
  std::string out(4, '\0');
  out.reserve(kTopicAt + length + message.data.size());
  out += static_cast<char>(length >> 8), out += static_cast<char>(length);
  return out += message.topic, out += as_text(message.data);
}

}  // namespace hanse::rpc::fisco
