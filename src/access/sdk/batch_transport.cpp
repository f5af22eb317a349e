// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/batch_transport.hpp"

#include <simdjson.h>

#include "access/sdk/client.hpp"
#include "access/sdk/jsonrpc_text.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::sdk {
namespace {

Response response_in(const JsonRpcClient& client, const simdjson::dom::element& object) {
  simdjson::dom::element value;
  if (object["error"].get(value) != simdjson::SUCCESS && object["result"].get(value) == simdjson::SUCCESS)
    return {simdjson::minify(value)};
  Response response{client.result_in(simdjson::minify(object))};
  if (std::string_view text; object["error"]["message"].get(text) == simdjson::SUCCESS) response.error_message = text;
  if (object["error"]["data"].get(value) == simdjson::SUCCESS) response.error_data = simdjson::minify(value);
  return response;
}

bool is_too_large(const Result<std::string>& body) { return !body && body.error().cause == Cause::request_too_large; }

Response send_single(JsonRpcClient& client, const Request& request) {
  constexpr std::int32_t kServerError = -32000;
  const auto body = client.post(request_text(request.method, request.params));
  if (is_too_large(body))
    return {std::unexpected(
        Error{.code = Code::too_large, .text = "oversized data: " + body.error().text, .rpc_code = kServerError})};
  if (!body) return {body};
  simdjson::dom::parser parser;
  simdjson::dom::element root;
  if (parse_document(parser, *body).get(root) != simdjson::SUCCESS) return {client.result_in(*body)};
  return response_in(client, root);
}

class Batcher {
 public:
  Batcher(const net::ServerUrl& url, std::uint32_t timeout_ms) : client_(url, timeout_ms) {}

  std::vector<Response> send(std::span<const Request> requests) {
    std::vector<Response> responses;
    while (responses.size() < requests.size()) {
      const auto batch = next_batch(requests.subspan(responses.size()));
      if (batch.size() == 1) responses.push_back(send_single(client_, batch.front()));
      else if (const auto sent = send_batch(batch, responses); !sent) responses.resize(requests.size(), {pass(sent)});
    }
    return responses;
  }

 private:
  std::span<const Request> next_batch(std::span<const Request> requests) const {
    constexpr std::size_t kBatchBytesMax = 512U << 10;
    std::size_t count = 1;
    for (std::size_t bytes = requests.front().params.size(); count < std::min(requests.size(), count_max_); ++count) {
      bytes += requests[count].params.size();
      if (bytes > kBatchBytesMax) break;
    }
    return requests.first(count);
  }

  // Appends the responses. If the node rejects the batch as a whole, it makes the next one smaller instead.
  Result<void> send_batch(std::span<const Request> batch, std::vector<Response>& responses) {
    JsonWriter json;
    json.begin_array();
    for (std::uint64_t id = 0; id < batch.size(); ++id) {
      json.begin_object().key("jsonrpc").text("2.0").key("id").number(id).key("method").text(batch[id].method);
      json.key("params").raw(batch[id].params).end_object();
    }
    const auto body = client_.post(json.end_array().take());
    if (!body && !is_too_large(body)) return pass(body);
    simdjson::dom::array items;
    if (!body || parse_document(parser_, *body).get(items) != simdjson::SUCCESS) {
      count_max_ = batch.size() / 2;
      return {};
    }
    const std::size_t first = responses.size();
    responses.resize(first + batch.size(), {fail(Code::bad_encoding, "{} omitted a response", client_.url())});
    for (const simdjson::dom::element item : items)
      if (std::uint64_t id = 0; item["id"].get(id) == simdjson::SUCCESS && id < batch.size())
        responses[first + id] = response_in(client_, item);
    return {};
  }

  JsonRpcClient client_;
  simdjson::dom::parser parser_;
  std::size_t count_max_ = 1'000;
};

}  // namespace

Transport batching_transport(const net::ServerUrl& url, std::uint32_t timeout_ms) {
  // The copies of the transport share the connection.
  return std::bind_front(&Batcher::send, std::make_shared<Batcher>(url, timeout_ms));
}

}  // namespace hanse::sdk
