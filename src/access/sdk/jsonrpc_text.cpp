// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/jsonrpc_text.hpp"

#include <simdjson.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::sdk {
namespace {

constexpr std::int64_t kReverted = 3;

Error error_of(const simdjson::dom::object& object) {
  std::int64_t code = 0;
  std::string_view message, data;
  if (object["code"].get(code) != simdjson::SUCCESS || object["message"].get(message) != simdjson::SUCCESS)
    return {Code::bad_encoding, "the error response lacks a code or message"};
  std::string text(message.empty() ? "rejected without a reason" : message);
  // A node may put the reason into data, and into the message too.
  if (code != kReverted && object["data"].get(data) == simdjson::SUCCESS && !text.ends_with(data))
    text += fmt::format(": {}", data);
  // The message of a revert has only the errors that every contract knows. geth's convention forces the text
  // match: only the bare message shows that the node did not decode the data.
  if (code == kReverted && text == "execution reverted" && object["data"].get(data) == simdjson::SUCCESS) {
    const auto output = from_hex(data);
    const auto custom = output ? abi::custom_error_text(*output) : std::nullopt;
    if (custom) text += ": " + *custom;
  }
  constexpr std::int64_t kMethodNotFound = -32601;
  Error error{.code = Code::refused, .text = std::move(text)};
  error.rpc_code = std::in_range<std::int32_t>(code) ? static_cast<std::int32_t>(code) : 0;
  if (code == kMethodNotFound) error.cause = Cause::unknown_method;
  if (error.text.starts_with("txpool is full")) error.cause = Cause::web3_pool_full;  // geth has no code for it.
  if (code == kReverted) error.code = Code::execution_reverted;
  for (const Code kept : {Code::block_limit_failed, Code::insufficient_funds})
    if (code == static_cast<std::int64_t>(kept)) error.code = kept;
  return error;
}

}  // namespace

std::string request_text(std::string_view method, std::string_view params) {
  JsonWriter json(64 + method.size() + params.size());
  json.begin_object().key("jsonrpc").raw("\"2.0\"").key("id").raw("1").key("method").text(method);
  return json.key("params").raw(params).end_object().take();
}

Result<std::string> result_of(std::string_view answer) {
  simdjson::dom::parser parser;
  simdjson::dom::element root;
  simdjson::dom::object object;
  if (parse_document(parser, answer).get(root) != simdjson::SUCCESS || root.get(object) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the response is not JSON-RPC: {}", answer.substr(0, 200));
  simdjson::dom::object error;
  if (object["error"].get(error) == simdjson::SUCCESS) return std::unexpected(error_of(error));
  simdjson::dom::element result;
  if (object["result"].get(result) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the response has neither a result nor an error: {}", answer.substr(0, 200));
  return simdjson::minify(result);
}

}  // namespace hanse::sdk
