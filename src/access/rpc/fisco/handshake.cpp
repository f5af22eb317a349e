// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/handshake.hpp"

#include <simdjson.h>

#include <algorithm>

#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco {
namespace {

constexpr std::int64_t kVersionMin = 1, kVersionMax = 2;  // a client takes 0 for "not agreed yet"

}  // namespace

Result<int> agree_on_version(std::string_view request) {
  simdjson::dom::parser parser;
  simdjson::dom::element json;
  std::int64_t min = 0, max = 0;
  if (parse_document(parser, request).get(json) != simdjson::SUCCESS ||
      json["minVersion"].get(min) != simdjson::SUCCESS || json["maxVersion"].get(max) != simdjson::SUCCESS)
    return fail(Code::bad_request, "the handshake must include minVersion and maxVersion");
  if (min > kVersionMax || max < kVersionMin || min > max)
    return fail(Code::not_supported, "the client supports protocol versions {} to {}, but this node supports {} to {}",
                min, max, kVersionMin, kVersionMax);
  return static_cast<int>(std::min(max, kVersionMax));
}

std::string handshake_json(int version, const std::vector<Introduced>& groups) {
  JsonWriter json(64 + groups.size() * 4'096);
  json.begin_object().key("protocolVersion").number(std::int64_t{version}).key("groupInfoList").begin_array();
  for (const Introduced& group : groups) json.raw(group.json);
  json.end_array().key("groupBlockNumber").begin_array();
  for (const Introduced& group : groups) json.begin_object().key(group.id).number(group.number).end_object();
  return json.end_array().end_object().take();
}

}  // namespace hanse::rpc::fisco
