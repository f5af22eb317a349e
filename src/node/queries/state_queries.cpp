// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What clients ask of the state: accounts, slots, calls.
#include "codec/tars.hpp"
#include "computing/executor/overridden_state.hpp"
#include "computing/tracing/console.hpp"
#include "node/queries/node_service.hpp"
#include "node/queries/run_anywhere.hpp"
#include "node/queries/traces.hpp"

namespace hanse::node {
namespace {

Result<state::Account> account_at(const state::StateReader& state, const Address& address) {
  const auto row = state.get(state::account_key(address));
  if (!row) return pass(row);
  if (!*row) return state::Account{};
  return tars::decode<state::Account>(**row);
}

constexpr std::size_t kDelegationSize = 23;  // EIP-7702: code of an account whose key signs on

Result<Bytes> value_at(const state::StateReader& state, BytesView key) {
  auto row = state.get(key);
  if (!row) return pass(row);
  return *row ? std::move(**row) : Bytes{};
}

executor::CallRequest call_request(const port::CallContract& call) {
  return {call.from,      call.to,          call.value, call.input,    call.gas_limit,
          call.gas_price, call.access_list, call.block, call.is_native};
}

// A client that thinks of another chain would get this one's answer.
Result<void> check_chain(const port::CallContract& call, const GroupConfig& config) {
  if (call.chain_id.value_or(config.web3_chain_id) == config.web3_chain_id) return {};
  return fail(Code::execution_failed, "chainId does not match node's (have={}, want={})", *call.chain_id,
              config.web3_chain_id);
}

// `run`(point, request, state) upon what the client wants to find.
template <class T, class Run>
Result<T> run_upon(const StatePoint& point, const state::StateReader& found, const port::CallContract& call,
                   const Run& run) {
  const executor::CallRequest request = call_request(call);
  if (call.overrides.empty()) return point.unless_unread(run(point, request, found));
  const auto state = executor::OverriddenState::over(found, point.context().config->suite, call.overrides);
  if (!state) return pass(state);
  return point.unless_unread(run(point, request, *state));
}

Result<std::unique_ptr<StatePoint>> point_of(const GroupHost& host, const ViewPtr& view,
                                             const port::CallContract& call) {
  auto point = StatePoint::at(view, call.at);
  if (!point) return point;
  if (const auto meant = check_chain(call, view->config()); !meant) return pass(meant);
  if (call.in_next_block) (*point)->move_to_next_block(host.wall_ms());
  return point;
}

// As run_upon, where the client wants it.
template <class T, class Run>
Result<T> run_at(const GroupHost& host, const ViewPtr& view, const port::CallContract& call, const Run& run) {
  const auto point = point_of(host, view, call);
  if (!point) return pass(point);
  return run_upon<T>(**point, (*point)->state(), call, run);
}

// Blocks may share a second, and a contract may do more in a new one, as a token with votes does: so the gas of a
// transaction that will be sent is asked in a new one.
void put_in_new_second(const GroupHost& host, const ViewPtr& view, port::CallContract& call) {
  const TimeMs latest_s = view->head().time_ms / 1000;
  if (call.in_next_block && !call.block.timestamp_s && host.wall_ms() / 1000 <= latest_s)
    call.block.timestamp_s = static_cast<std::uint64_t>(latest_s) + 1;
}

// As run_at, for a transaction that will be sent.
template <class T, class Run>
Result<T> run_to_send(const GroupHost& host, const ViewPtr& view, port::CallContract& call, const Run& run) {
  put_in_new_second(host, view, call);
  return run_at<T>(host, view, call, run);
}

// Or between the transactions of a block.
template <class T, class Run>
Result<T> run_within_block(const ViewPtr& view, const port::TraceCall& request, const Run& run) {
  const auto number = resolve(*view, request.call.at);
  if (!number) return pass(number);
  const auto header = view->header(*number);
  if (!header) return pass(header);
  const auto ran = transactions_that_ran(*view, header->header);
  if (!ran) return pass(ran);
  if (*request.transaction_index > ran->size())
    return fail(Code::not_found, "transaction index {} out of range: block {} has {}", *request.transaction_index,
                *number, ran->size());
  if (const auto meant = check_chain(request.call, view->config()); !meant) return pass(meant);
  const auto point = StatePoint::before(view, *number);
  if (!point) return pass(point);
  const auto state =
      state_after(**point, std::span(*ran).first(*request.transaction_index), request.options.timeout_ms);
  if (!state) return pass(state);
  return run_upon<T>(**point, **state, request.call, run);
}

using CallAnswer = port::CallContract::Reply;

CallAnswer answer_of(const StatePoint& point, executor::CallResult result) {
  return {result.status, std::move(result.output), result.gas_used, std::move(result.message), point.number()};
}

using QueryKind = executors::Query::Kind;

FindQuery query_of(const GroupHost& host, QueryKind kind, port::CallContract call, port::TraceOptions options = {}) {
  return [&host, view = host.view(), kind, call = std::move(call),
          options = std::move(options)]() mutable -> Result<PointedQuery> {
    if (kind == QueryKind::estimate) put_in_new_second(host, view, call);
    auto point = point_of(host, view, call);
    if (!point) return pass(point);
    return PointedQuery{
        std::move(*point),
        {kind, trace_process::message_of(call_request(call)), std::move(call.overrides), std::move(options)}};
  };
}

CallAnswer call_answer_of(const StatePoint& point, executors::QueryResult result) {
  return answer_of(point, {result.status, std::move(result.output), result.gas, std::move(result.text)});
}

Result<std::uint64_t> gas_of(const StatePoint&, executors::QueryResult estimate) {
  if (estimate.status == 0) return estimate.gas;
  return std::unexpected(Error{static_cast<Code>(estimate.status), std::move(estimate.text)});
}

void tell(const RunWatcher& watcher, const port::CallContract& call, const CallAnswer& answer,
          const tracing::ConsoleTracer& console) {
  const bool was_heard = !console.runs().empty() && !console.runs().back().empty();
  if (!was_heard && answer.status == 0) return;
  RunReport report{.block = answer.block,
                   .from = call.from,
                   .to = call.to,
                   .selector = selector_of(call.input),
                   .gas_used = answer.gas_used,
                   .succeeded = answer.status == 0};
  if (!report.succeeded) report.output = answer.output, report.message = answer.message;
  if (was_heard) report.console = console.runs().back();
  watcher(report);
}

}  // namespace

// Most calls read a slot or two. Handing those to another thread and back takes longer than they do.
void NodeService::handle(port::CallContract request, port::ReplyTo<port::CallContract> reply) {
  tracing::ConsoleTracer console;
  const auto brief =
      run_at<CallAnswer>(host_, host_.view(), request, [&](const auto& point, const auto& call, const auto& state) {
        auto result = executor::call_briefly(point.context(), call, state, watcher_ ? &console : nullptr);
        return result ? Result<CallAnswer>(answer_of(point, std::move(*result)))
                      : fail(Code::not_supported, "it takes longer");
      });
  if (brief && watcher_) tell(watcher_, request, *brief, console);
  if (brief) return reply(*brief);
  if (!watcher_ && has_executors())
    return run_anywhere(*remote_, query_of(host_, QueryKind::call, std::move(request)), std::move(reply),
                        call_answer_of);
  host_.client_jobs().post([&host = host_, view = host_.view(), watcher = watcher_, request = std::move(request),
                            reply = std::move(reply)]() mutable {
    tracing::ConsoleTracer heard;
    auto answer = run_at<CallAnswer>(host, view, request, [&](const auto& point, const auto& call, const auto& state) {
      auto result = executor::call(point.context(), call, state, watcher ? &heard : nullptr);
      return result ? Result<CallAnswer>(answer_of(point, std::move(*result))) : pass(result);
    });
    if (answer && watcher) tell(watcher, request, *answer, heard);
    reply(std::move(answer));
  });
}

void NodeService::handle(port::EstimateGas request, port::ReplyTo<port::EstimateGas> reply) {
  if (has_executors())
    return run_anywhere(*remote_, query_of(host_, QueryKind::estimate, std::move(request.call)), std::move(reply),
                        gas_of);
  host_.client_jobs().post(
      [&host = host_, view = host_.view(), request = std::move(request), reply = std::move(reply)]() mutable {
        reply(run_to_send<std::uint64_t>(host, view, request.call,
                                         [](const StatePoint& point, const auto& call, const auto& state) {
                                           return executor::estimate_gas(point.context(), call, state);
                                         }));
      });
}

void NodeService::handle(port::TraceCall request, port::ReplyTo<port::TraceCall> reply) {
  if (has_executors() && !request.transaction_index && !port::has_script(request.options))
    return run_anywhere(*remote_,
                        query_of(host_, QueryKind::trace, std::move(request.call), std::move(request.options)),
                        std::move(reply), json_of);
  host_.client_jobs().post([&host = host_, processes = trace_processes_, view = host_.view(),
                            request = std::move(request), reply = std::move(reply)]() mutable {
    const auto run = [&](const StatePoint& point, const auto& call, const auto& state) {
      return trace(point, state, {.context = point.context(), .options = request.options, .call = &call}, *processes);
    };
    reply(request.transaction_index ? run_within_block<std::string>(view, request, run)
                                    : run_at<std::string>(host, view, request.call, run));
  });
}

void NodeService::handle(port::CreateAccessList request, port::ReplyTo<port::CreateAccessList> reply) {
  using Answer = port::CreateAccessList::Reply;
  host_.client_jobs().post(
      [&host = host_, view = host_.view(), request = std::move(request), reply = std::move(reply)]() mutable {
        reply(run_to_send<Answer>(host, view, request.call,
                                  [](const StatePoint& point, const auto& call, const auto& state) {
                                    return create_access_list(point, state, call);
                                  }));
      });
}

void NodeService::handle(port::Simulate request, port::ReplyTo<port::Simulate> reply) {
  host_.client_jobs().post([view = host_.view(), request = std::move(request), reply = std::move(reply)]() mutable {
    for (const auto& block : request.blocks)
      for (const auto& one : block.calls)
        if (const auto meant = check_chain(one.call, view->config()); !meant) return reply(pass(meant));
    const auto point = StatePoint::at(view, request.at);
    if (!point) return reply(pass(point));
    reply(simulate(**point, request));
  });
}

void NodeService::handle(port::GetAccount request, port::ReplyTo<port::GetAccount> reply) {
  const auto point = StatePoint::at(host_.view(), request.at);
  if (!point) return reply(pass(point));
  const state::StateReader& state = (*point)->state();
  const auto account = account_at(state, request.address);
  if (!account) return reply(pass(account));
  auto code = !account->code_hash ? Result<Bytes>() : value_at(state, state::code_key(*account->code_hash));
  if (!code) return reply(pass(code));
  const auto abi = !account->code_hash ? Result<Bytes>() : value_at(state, state::table_key("abi", request.address));
  if (!abi) return reply(pass(abi));
  port::GetAccount::Reply answer{account->balance, account->nonce, account->nonce, std::move(*code),
                                 std::string(as_text(*abi))};
  // Nothing of a contract waits, and nothing that waits belongs to an earlier block. The pool's strand writes short
  // answers only.
  const bool is_latest = std::holds_alternative<std::monostate>(request.at);
  if (!is_latest || answer.code.size() > kDelegationSize) return reply(std::move(answer));
  host_.pending_nonce(request.address, account->nonce,
                      [answer = std::move(answer), reply = std::move(reply)](std::uint64_t nonce) mutable {
                        answer.pending_nonce = nonce;
                        reply(std::move(answer));
                      });
}

void NodeService::handle(port::GetStorage request, port::ReplyTo<port::GetStorage> reply) {
  const auto point = StatePoint::at(host_.view(), request.at);
  if (!point) return reply(pass(point));
  const auto value = value_at((*point)->state(), state::slot_key(request.address, request.slot));
  if (!value) return reply(pass(value));
  reply(value->size() == Hash::kSize ? Hash::of(*value) : Hash{});
}

}  // namespace hanse::node
