// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/jsonrpc.hpp"

#include <simdjson.h>

#include <atomic>
#include <memory>
#include <vector>

#include "access/auth/client.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc {
namespace {

using simdjson::dom::element;

constexpr std::size_t kParserBytesKept = 256u << 10;   // a parser that grew beyond it is not kept for the next request

// The tree of a body, in the parser that this thread keeps when it is free (a reply that arrives at once may bring the
// next body while this one is being read), else in one of its own. Handlers copy what they keep.
class ParsedBody {
 public:
  explicit ParsedBody(std::string_view body)
      : lent_(!kept_.lent && body.size() <= kParserBytesKept), parser_(lent_ ? kept_.parser : own_) {
    if (lent_) kept_.lent = true;
    error_ = parse_document(parser_, body).get(root_);
  }
  ~ParsedBody() {
    if (lent_) kept_.lent = false;
  }
  ParsedBody(const ParsedBody&) = delete;
  ParsedBody& operator=(const ParsedBody&) = delete;

  bool ok() const { return error_ == simdjson::SUCCESS; }
  std::string why() const { return simdjson::error_message(error_); }
  const element& root() const { return root_; }

 private:
  struct Kept {
    simdjson::dom::parser parser;
    bool lent = false;
  };
  static thread_local Kept kept_;

  bool lent_;
  simdjson::dom::parser own_;
  simdjson::dom::parser& parser_;
  simdjson::error_code error_ = simdjson::SUCCESS;
  element root_;
};
thread_local ParsedBody::Kept ParsedBody::kept_;

std::string envelope(std::string_view id, const Outcome& outcome) {
  JsonWriter json(64 + id.size() + (outcome ? outcome->size() : outcome.error().message.size()));
  json.begin_object().key("jsonrpc").raw("\"2.0\"").key("id").raw(id);
  if (outcome) return json.key("result").raw(*outcome).end_object().take();
  const RpcError& error = outcome.error();
  json.key("error").begin_object().key("code").number(std::int64_t{error.code}).key("message").text(error.message);
  if (!error.data.empty()) json.key("data").raw(error.data);
  return json.end_object().end_object().take();
}

// A request, as far as its envelope goes.
struct Request {
  std::string id;                  // JSON text; empty: none was sent
  std::string_view method;
  simdjson::dom::array params;
  bool has_params = false;
  std::string wrong;               // why it is none
};

Request read_request(const element& value) {
  Request request;
  simdjson::dom::object object;
  if (value.get(object) != simdjson::SUCCESS) {
    request.wrong = "expected an object";
    return request;
  }
  bool version = false;
  for (const auto [key, item] : object) {
    if (key == "jsonrpc") {
      std::string_view text;
      version = item.get(text) == simdjson::SUCCESS && text == "2.0";
    } else if (key == "id") {
      if (item.is_array() || item.is_object() || item.is_bool()) request.wrong = "id: expected a number or a string";
      else request.id = simdjson::minify(item);
    } else if (key == "method") {
      if (item.get(request.method) != simdjson::SUCCESS) request.wrong = "method: expected a string";
    } else if (key == "params" && !item.is_null()) {
      if (item.get(request.params) != simdjson::SUCCESS) request.wrong = "params: expected a list";
      request.has_params = true;
    }
  }
  if (!version) request.wrong = "jsonrpc: expected \"2.0\"";
  else if (request.wrong.empty() && request.method.empty()) request.wrong = "method: missing";
  return request;
}

// The answers of a batch as they come in, in any order and from any thread. Shared by the replies of its requests: the
// last one sends.
class Batch {
 public:
  Batch(std::size_t count, std::size_t bytes_max, BodyReply reply)
      : answers_(count), left_(count), bytes_max_(bytes_max), reply_(std::move(reply)) {}

  std::size_t size() const { return answers_.size(); }

  // Replaces a large result with an error once the batch is too large.
  void limit(Outcome& outcome) {
    constexpr std::size_t kAlwaysKeptBytes = 2'048;
    const std::size_t size = outcome ? outcome->size() : outcome.error().data.size();
    if (size > kAlwaysKeptBytes && bytes_.fetch_add(size) + size > bytes_max_)
      outcome = refuse(-32003, fmt::format("the batch response exceeds {} bytes; send smaller batches", bytes_max_));
  }

  void answer(std::size_t place, std::string text) {
    answers_[place] = std::move(text);
    if (left_.fetch_sub(1) == 1) finish();
  }

 private:
  void finish() {
    std::string all;
    std::size_t size = 2;
    for (const std::string& answer : answers_) size += answer.size() + 1;
    all.reserve(size);
    for (const std::string& answer : answers_) {
      if (answer.empty()) continue;             // a notification
      all += all.empty() ? '[' : ',';
      all += answer;
    }
    if (!all.empty()) all += ']';
    reply_(std::move(all));
  }

  std::vector<std::string> answers_;            // each written by one reply, read after the last
  std::atomic<std::size_t> left_;
  std::atomic<std::size_t> bytes_ = 0;
  const std::size_t bytes_max_;
  BodyReply reply_;
};

// Repeating such a request would not give the same result, so a batch never drops its response.
bool takes_effect(std::string_view method) {
  return method.starts_with("eth_send") || method.starts_with("send") || method.ends_with("FilterChanges");
}

// `batch` is null for a single request. Otherwise `reply` keeps it alive.
void answer_request(const JsonRpcRules& rules, const Dispatch& dispatch, const element& value, std::size_t bytes,
                    Batch* batch, const std::shared_ptr<auth::Client>& client, BodyReply reply) {
  Request request = read_request(value);
  if (!request.wrong.empty() && client) client->charge_rejected(bytes);
  if (!request.wrong.empty())
    return reply(envelope(request.id.empty() ? "null" : request.id, refuse(kInvalidRequest, "invalid request: " + request.wrong)));
  const bool silent = request.id.empty() && rules.notifications;
  if (request.id.empty()) request.id = "0";
  Params params(request.has_params ? &request.params : nullptr, bytes, batch != nullptr && batch->size() > 1);
  params.set_client(client);
  Batch* const limited = takes_effect(request.method) ? nullptr : batch;
  dispatch(request.method, params,
           [silent, limited, id = std::move(request.id), reply = std::move(reply)](Outcome outcome) mutable {
             if (limited != nullptr) limited->limit(outcome);
             reply(silent ? std::string() : envelope(id, outcome));
           });
}

}  // namespace

void JsonRpc::handle(std::string_view body, BodyReply reply, const std::shared_ptr<auth::Client>& client) const {
  const ParsedBody parsed(body);
  if (!parsed.ok() && client) client->charge_rejected(body.size());
  if (!parsed.ok()) return reply(envelope("null", refuse(kParseError, "parse error: " + parsed.why())));
  simdjson::dom::array list;
  if (parsed.root().get(list) != simdjson::SUCCESS)
    return answer_request(rules_, dispatch_, parsed.root(), body.size(), nullptr, client, std::move(reply));

  const std::size_t count = list.size();
  if (rules_.batch_count_max == 0) {
    if (client) client->charge_rejected(body.size());
    return reply(envelope("null", refuse(kInvalidRequest, "invalid request: this API does not accept batches")));
  }
  if (count == 0 || count > rules_.batch_count_max) {
    if (client) client->charge_rejected(body.size());
    return reply(envelope(
        "null",
        refuse(kInvalidRequest, count == 0 ? "invalid request: empty batch"
                                           : fmt::format("invalid request: the batch has {} requests (limit {})", count,
                                                         rules_.batch_count_max))));
  }
  const auto batch = std::make_shared<Batch>(count, rules_.batch_reply_bytes_max, std::move(reply));
  std::size_t place = 0;
  for (const element item : list) {
    answer_request(rules_, dispatch_, item, body.size() / count, batch.get(), client,
                   [batch, place](std::string text) { batch->answer(place, std::move(text)); });
    ++place;
  }
}

}  // namespace hanse::rpc
