// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/long_request.hpp"

#include "access/rpc/answer.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco {

std::string long_request_error(std::size_t bytes, std::size_t bytes_max) {
  JsonWriter json;
  json.begin_object().key("jsonrpc").text("2.0").key("id").number(std::int64_t{0}).key("error").begin_object();
  json.key("code").number(std::int64_t{kInvalidRequest}).key("message");
  json.text(fmt::format("request too large: {} bytes (limit {})", bytes, bytes_max));
  return json.end_object().end_object().take();
}

std::optional<std::string> refusal_of_long_request(std::string_view message, std::size_t bytes_max) {
  if (message.size() <= bytes_max) return std::nullopt;
  const auto request = decode_wire(message);
  if (!request || request->type != WireType::rpc_request || request->payload.size() <= bytes_max) return std::nullopt;
  return encode_answer(*request, WireType::rpc_answer, long_request_error(request->payload.size(), bytes_max));
}

}  // namespace hanse::rpc::fisco
