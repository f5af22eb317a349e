// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/node_queries.hpp"

#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"

namespace hanse::client {
namespace {

using Json = nlohmann::json;

Result<Json> query_json(const Endpoint& endpoint, std::string_view method, const Json& params) {
  const std::string text = params.dump(-1, ' ', false, Json::error_handler_t::replace);
  return Json::parse(TRY(sdk::JsonRpcClient(server_of(endpoint)).call(method, text)), nullptr, false);
}

Result<Bytes> hex_result(const Result<Json>& response) {
  if (!response) return pass(response);
  if (!response->is_string()) return fail(Code::bad_encoding, "the node's response is not a hex string");
  return from_hex(response->get<std::string>());
}

// Returns "" unless the response is an object with this text member.
std::string text_in(const Result<Json>& response, const char* key) {
  return response && response->contains(key) && response->at(key).is_string() ? response->at(key).get<std::string>()
                                                                              : "";
}

Json call_object(const Order& order) {
  Json call{{"data", to_hex0x(order.input)}, {"value", order.value.to_quantity()}};
  if (order.to) call["to"] = to_hex0x(*order.to);
  if (order.from) call["from"] = to_hex0x(*order.from);
  return call;
}

Json top_call_tracer() { return {{"tracer", "callTracer"}, {"tracerConfig", {{"onlyTopCall", true}}}}; }

// Returns block overrides with the node's time, if that is later than the latest block's. A call at `pending` has the
// same time, but it would also show the effects of transactions that may never be committed.
std::optional<Json> query_time_override(const Endpoint& endpoint) {
  const auto time_of = [&](const char* block) {
    return U256::from_quantity(
        text_in(query_json(endpoint, "eth_getBlockByNumber", Json::array({block, false})), "timestamp"));
  };
  const auto now = time_of("pending");
  const auto latest = time_of("latest");
  if (!now || !latest || *now <= *latest) return std::nullopt;
  return std::make_optional<Json>(Json{{"time", now->to_quantity()}});
}

}  // namespace

Result<Bytes> query_code(const Endpoint& endpoint, const Address& address) {
  if (endpoint.group.empty())
    return hex_result(query_json(endpoint, "eth_getCode", Json::array({to_hex0x(address), "latest"})));
  return hex_result(query_json(endpoint, "getCode", Json::array({endpoint.group, "", to_hex0x(address)})));
}

Result<Bytes> call_at_current_time(const Endpoint& endpoint, GroupClient& group, const Order& order) {
  if (!endpoint.group.empty()) return group.call(order);
  const auto overrides = query_time_override(endpoint);
  if (!overrides) return group.call(order);
  return hex_result(
      query_json(endpoint, "eth_call", Json::array({call_object(order), "latest", Json::object(), *overrides})));
}

Bytes query_revert_output(const Endpoint& endpoint, const Order& order) {
  const Json call = call_object(order);
  const auto output_of = [&](std::string_view method, const Json& params) {
    return from_hex(text_in(query_json(endpoint, method, params), "output")).value_or(Bytes());
  };
  if (!endpoint.group.empty())
    return output_of("call", Json::array({endpoint.group, "", call.value("to", ""), call.at("data")}));
  Json tracer = top_call_tracer();
  if (const auto overrides = query_time_override(endpoint)) tracer["blockOverrides"] = *overrides;
  return output_of("debug_traceCall", Json::array({call, "latest", tracer}));
}

std::optional<Bytes> query_output(const Endpoint& endpoint, const Outcome& outcome) {
  if (!endpoint.group.empty()) return outcome.output;
  const auto frame =
      query_json(endpoint, "debug_traceTransaction", Json::array({outcome.transaction_hash, top_call_tracer()}));
  if (!frame) return std::nullopt;
  return from_hex(text_in(frame, "output")).value_or(Bytes());
}

}  // namespace hanse::client
