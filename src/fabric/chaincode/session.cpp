// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/session.hpp"

#include <fmt/ranges.h>

#include "base/text_encoding.hpp"
#include "fabric/ledger/run_query.hpp"

namespace hanse::fabric {
namespace {

constexpr std::uint32_t kBatchMax = 1000;
constexpr std::size_t kUnreadBytesMax = 256u << 20;

std::unexpected<Error> send_error(std::string_view why) { return fail(Code::unreachable, "error sending: {}", why); }

}  // namespace

Session::Session(const SessionContext& context, GrpcStreamPtr stream, Log log)
    : context_(context), stream_(std::move(stream)), log_(std::move(log)) {
  stream_->send(encode(ShimMessage{ShimType::registered}));
  stream_->send(encode(ShimMessage{ShimType::ready, encode(ShimAbilities{true, kBatchMax, true, kBatchMax})}));
}

void Session::invoke(Invocation invocation, TimeMs deadline_ms, Completed completed) {
  const Key key{invocation.channel.config->id, invocation.tx_id()};
  if (running_.contains(key)) return completed(send_error(fmt::format("txid: {}({}) exists", key.second, key.first)));
  if (stream_->queued_bytes() > kUnreadBytesMax) return completed(send_error("the chaincode is unresponsive"));
  stream_->send(encode(ShimMessage{invocation.input.is_init ? ShimType::init : ShimType::transaction,
                                   encode(invocation.input),
                                   key.second,
                                   invocation.proposal->signed_proposal,
                                   {},
                                   key.first}));
  running_[key] = std::make_shared<Running>(std::move(invocation), deadline_ms, std::move(completed));
}

void Session::on_message(ShimMessage message) {
  const Key key{std::move(message.channel_id), std::move(message.tx_id)};
  const auto found = running_.find(key);
  const RunningPtr running = found == running_.end() ? nullptr : found->second;
  if (message.type == ShimType::completed || message.type == ShimType::error) {
    if (!running) return;
    running_.erase(found);
    if (message.type == ShimType::error)
      return running->completed(
          fail(Code::execution_failed, "{}", is_utf8(message.payload) ? message.payload : printable(message.payload)));
    auto response = decode<Response>(message.payload);
    if (!response)
      return running->completed(within("failed to unmarshal response for transaction " + key.second, response.error()));
    if (message.event) {
      message.event->chaincode = running->invocation.chaincode;
      message.event->tx_id = key.second;
    }
    return running->completed(Completion{std::move(*response), std::move(message.event)});
  }
  if (message.type == ShimType::keepalive || (running && running->is_waiting)) return;
  if (name_of(message.type).empty() || stream_->queued_bytes() > kUnreadBytesMax) return stream_->cancel();
  if (!running) return reply(key, message.type, fail(Code::not_found, "no ledger context"));
  if (message.type == ShimType::invoke_chaincode) return call_other(key, running, message.payload);
  auto step = running->requests.begin_rich_query(message.type, message.payload);
  if (!step) reply(key, message.type, pass(step));
  else if (*step) query(key, running, message.type, std::move(**step));
  else reply(key, message.type, running->requests.answer(message.type, message.payload));
}

void Session::reply(const Key& key, ShimType request, Result<std::string> answer) {
  std::string payload =
      answer ? std::move(*answer)
             : fmt::format("{} failed: transaction ID: {}: {}", name_of(request), key.second, answer.error().text);
  stream_->send(encode(
      ShimMessage{answer ? ShimType::response : ShimType::error, std::move(payload), key.second, {}, {}, key.first}));
}

std::move_only_function<void(Result<std::string>)> Session::reply_later(const Key& key, const RunningPtr& running,
                                                                        ShimType request) {
  running->is_waiting = true;
  return [self = shared_from_this(), key, running, request](Result<std::string> answer) {
    running->is_waiting = false;
    self->reply(key, request, std::move(answer));
  };
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyser misses that a callback frees its closure.
// A rich query may scan the whole state, so it runs off the loop. Each creator gets turns for each chaincode. The job
// must not be dropped, because the chaincode waits for its response.
void Session::query(const Key& key, const RunningPtr& running, ShimType type, StateRequests::RichQueryStep step) {
  const Invocation& call = running->invocation;
  auto job = [this, &context = context_, running = running, view = call.simulation->view(), step = std::move(step),
              reply = reply_later(key, running, type)]() mutable {
    const auto is_late = [&] {
      const RequesterPtr& requester = running->invocation.requester;
      return context.stop.stop_requested() || context.runtime.steady_ms() > running->deadline_ms ||
             (requester && requester->has_left());
    };
    auto found = run_query(*view, step.arguments, is_late);
    // `reply` keeps the session alive.
    context.loop.post([this, running = std::move(running), step = std::move(step), found = std::move(found),
                       reply = std::move(reply)]() mutable {
      if (found) report_missing_index(step.arguments.scope, *found);
      if (found) reply(running->requests.finish_rich_query(std::move(step), std::move(*found)));
      else reply(pass(found));
    });
  };
  context_.queries.post_in_turn(call.chaincode + "/" + call.proposal->signer.creator, std::move(job));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

// Logs each missing index once. The query's values stay out of the log, because they can be private.
void Session::report_missing_index(const Scope& scope, const QueryResults& results) {
  constexpr std::size_t kReportsMax = 100, kFieldsBytesMax = 500;
  if (!results.missing_index || reported_indexes_.size() >= kReportsMax) return;
  const std::string fields = fmt::format("\"{}\"", fmt::join(*results.missing_index, "\",\""));
  const std::string advice =
      results.missing_index->empty()
          ? "no index can serve its conditions"
          : fmt::format(R"(add {{"index":{{"fields":[{}]}}}} to the package, under META-INF/statedb/couchdb/{}indexes)",
                        printable(fields.substr(0, kFieldsBytesMax)),
                        scope.is_private() ? "collections/" + printable(scope.collection) + "/" : "");
  if (reported_indexes_.insert(advice).second)
    log_.warn("a rich query of chaincode {} scanned {} documents without a matching index; {}", scope.chaincode,
              results.scanned_count, advice);
}

void Session::call_other(const Key& key, const RunningPtr& running, std::string_view payload) {
  auto reply = reply_later(key, running, ShimType::invoke_chaincode);
  auto spec = decode<ChaincodeSpec>(payload);
  if (!spec || !spec->id || !spec->input) return reply(fail(Code::bad_request, "missing chaincode name or arguments"));
  context_.invoke(
      running->invocation, spec->id->name, std::move(*spec->input),
      [key, reply = std::move(reply)](Result<Completion> ended) mutable {
        if (!ended && ended.error().code == Code::execution_failed)
          return reply(encode(ShimMessage{ShimType::error, ended.error().text, key.second, {}, {}, key.first}));
        if (!ended) return reply(pass(ended));
        reply(encode(ShimMessage{
            ShimType::completed, encode(ended->response), key.second, {}, std::move(ended->event), key.first}));
      });
}

std::size_t Session::expire(TimeMs now_ms) {
  std::vector<RunningPtr> late;
  std::erase_if(running_,
                [&](const auto& one) { return one.second->deadline_ms < now_ms && late.emplace_back(one.second); });
  for (const RunningPtr& one : late) one->completed(send_error("timeout expired while executing transaction"));
  return late.size();
}

void Session::end() {
  stream_->cancel();
  for (const auto& [key, running] : std::exchange(running_, {}))
    running->completed(send_error("chaincode stream terminated"));
}

}  // namespace hanse::fabric
