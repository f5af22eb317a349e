// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What clients ask of the state: accounts, slots, calls.
#include "codec/tars.hpp"
#include "computing/executor/calls/overridden_state.hpp"
#include "computing/executor/path_message.hpp"
#include "computing/tracing/console.hpp"
#include "node/queries/node_service.hpp"
#include "node/queries/run_anywhere.hpp"
#include "node/queries/traces.hpp"
#include "protocol/transactions/any_sender.hpp"
#include "protocol/wasm_code.hpp"
#include "storage/state/payment_records.hpp"
#include "storage/state/wasm_rows.hpp"

namespace hanse::node {
namespace {

Result<state::Account> account_at(const state::StateReader& state, const Address& address) {
  const auto row = TRY(state.get(state::account_key(address)));
  if (!row) return state::Account{};
  return tars::decode<state::Account>(*row);
}

constexpr std::size_t kDelegationSize = 23;  // EIP-7702: code of an account whose key signs on

Result<Bytes> value_at(const state::StateReader& state, BytesView key) {
  auto row = TRY(state.get(key));
  return row ? std::move(*row) : Bytes{};
}

Result<std::string> read_path(const state::StateReader& state, const Address& contract) {
  const Bytes path = TRY(value_at(state, state::table_key(state::kContractPathTable, contract)));
  return std::string(as_text(path));
}

Result<std::vector<std::string>> read_paths(const state::StateReader& state, std::span<const Address> contracts) {
  std::vector<std::string> paths;
  for (const Address& contract : contracts) paths.push_back(TRY(read_path(state, contract)));
  return paths;
}

Result<port::GetAccount::Reply> read_account(const StatePoint& point, const port::GetAccount& request) {
  const state::StateReader& state = point.state();
  const Address address = TRY(
      request.path.empty() ? request.address : executor::address_at_path(*point.context().config, request.path, state));
  const auto account = TRY(account_at(state, address));
  auto code = TRY(!account.code_hash ? Result<Bytes>() : value_at(state, state::code_key(*account.code_hash)));
  const auto abi = TRY(!account.code_hash ? Result<Bytes>() : value_at(state, state::table_key("abi", address)));
  auto path = TRY(wasm_interface_of(code) ? read_path(state, address) : std::string());
  return port::GetAccount::Reply{account.balance,           account.nonce,  account.nonce, std::move(code),
                                 std::string(as_text(abi)), std::move(path)};
}

Result<Hash> read_slot(const StatePoint& point, const port::GetStorage& request) {
  const auto value = TRY(value_at(point.state(), state::slot_key(request.address, request.slot)));
  return value.size() == Hash::kSize ? Hash::of(value) : Hash{};
}

Result<std::vector<Hash>> read_slots(const StatePoint& point, const port::GetStorageValues& request) {
  std::vector<Hash> values;
  for (const AccessListEntry& account : request.accounts)
    for (const Hash& slot : account.slots) values.push_back(TRY(read_slot(point, {account.address, slot})));
  return values;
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
  const executor::CallRequest request = executor::call_request(call);
  if (call.overrides.empty()) return point.unless_unread(run(point, request, found));
  const auto state = TRY(executor::OverriddenState::over(found, point.context().config->suite, call.overrides));
  return point.unless_unread(run(point, request, state));
}

// An idle group makes no blocks, so a call at `latest` sees the present time: what has expired must read as expired.
// A development chain's time belongs to its developer.
void set_time(const GroupHost& host, const port::CallContract& call, StatePoint& point) {
  if (call.pending) return;
  if (call.in_next_block) point.move_to_next_block(host.wall_ms());
  else if (std::holds_alternative<std::monostate>(call.at) && !point.context().config->features.has(kAnySender))
    point.move_to_time(host.wall_ms());
}

Result<std::unique_ptr<StatePoint>> point_of(const GroupHost& host, const ViewPtr& view,
                                             const port::CallContract& call) {
  auto point = TRY(StatePoint::at(view, call.at));
  TRY(check_chain(call, view->config()));
  set_time(host, call, *point);
  return point;
}

// Blocks may share a second, and a contract may do more in a new one, as a token with votes does: so the gas of a
// transaction that will be sent is asked in a new one.
void put_in_new_second(const GroupHost& host, port::CallContract& call) {
  const TimeMs latest_s = host.view()->head().time_ms / 1000;
  if (call.in_next_block && !call.block.timestamp_s && host.wall_ms() / 1000 <= latest_s)
    call.block.timestamp_s = static_cast<std::uint64_t>(latest_s) + 1;
}

// Returns a query for NodeService::query_in_job that calls `run` as run_upon does.
template <class T, class Run>
auto call_query(const GroupHost& host, Run run) {
  return [&host, run = std::move(run)](StatePoint& point, const port::CallContract& call) -> Result<T> {
    TRY(check_chain(call, host.view()->config()));
    set_time(host, call, point);
    return run_upon<T>(point, point.state(), call, run);
  };
}

// As run_upon, between the transactions of a block.
template <class T, class Run>
Result<T> run_within_block(const ViewPtr& view, const port::TraceCall& request, const Run& run) {
  const auto number = TRY(resolve(*view, request.call.at));
  const auto header = TRY(view->header(number));
  const auto ran = TRY(transactions_that_ran(*view, header.header));
  if (*request.transaction_index > ran.size())
    return fail(Code::not_found, "transaction index {} out of range: block {} has {} transaction(s)",
                *request.transaction_index, number, ran.size());
  TRY(check_chain(request.call, view->config()));
  const auto point = TRY(StatePoint::before(view, number));
  const auto state =
      TRY(state_after(*point, std::span(ran).first(*request.transaction_index), request.options.timeout_ms));
  return run_upon<T>(*point, *state, request.call, run);
}

using CallAnswer = port::CallContract::Reply;

CallAnswer answer_of(const StatePoint& point, executor::CallResult result) {
  return {result.status, std::move(result.output), result.gas_used, std::move(result.message), point.number()};
}

using QueryKind = executors::Query::Kind;

FindQuery query_of(const GroupHost& host, QueryKind kind, port::CallContract call, port::TraceOptions options = {}) {
  return [&host, view = host.view(), kind, call = std::move(call),
          options = std::move(options)]() mutable -> Result<PointedQuery> {
    auto point = TRY(point_of(host, view, call));
    return PointedQuery{std::move(point),
                        {kind, executor::call_request(call), std::move(call.overrides), std::move(options)}};
  };
}

CallAnswer call_answer_of(const StatePoint& point, executors::QueryResult result) {
  return answer_of(point, {result.status, std::move(result.output), result.gas, std::move(result.text)});
}

Result<std::uint64_t> gas_of(const StatePoint&, executors::QueryResult estimate) {
  if (estimate.status == 0) return estimate.gas;
  return std::unexpected(Error{static_cast<Code>(estimate.status), std::move(estimate.text)});
}

void tell(const RunWatcher& watcher, const executor::CallRequest& call, const CallAnswer& answer,
          const tracing::ConsoleTracer& console) {
  const bool was_heard = !console.runs().empty() && !console.runs().back().empty();
  if (!was_heard && answer.status == 0) return;
  RunReport report{.block = answer.block,
                   .from = call.from,
                   .to = call.to,
                   .selector = selector_of(call.input),
                   .gas_used = answer.gas_used,
                   .succeeded = answer.status == 0};
  if (!report.succeeded) {
    report.output = answer.output;
    report.message = answer.message;
  }
  if (was_heard) report.console = console.runs().back();
  watcher(report);
}

// Most calls read a slot or two. Handing those to another thread and back takes longer than they do.
Result<CallAnswer> try_brief_call(const GroupHost& host, const RunWatcher& watcher, const port::CallContract& request) {
  if (request.pending) return fail(Code::not_supported, "the call is too slow to run inline");
  tracing::ConsoleTracer console;
  const auto run = [&](const auto& point, const auto& call, const auto& state) -> Result<CallAnswer> {
    auto result = executor::call_briefly(point.context(), call, state, watcher ? &console : nullptr);
    if (!result) return fail(Code::not_supported, "the call is too slow to run inline");
    return answer_of(point, std::move(*result));
  };
  const auto point = TRY(point_of(host, host.view(), request));
  auto brief = TRY(run_upon<CallAnswer>(*point, point->state(), request, run));
  if (watcher) tell(watcher, executor::call_request(request), brief, console);
  return brief;
}

}  // namespace

void NodeService::with_point(const port::BlockRef& at, bool pending, PointUser use) {
  if (!pending) {
    host_.client_jobs().post_query(
        [view = host_.view(), at, use = std::move(use)]() mutable { use(StatePoint::at(view, at)); });
    return;
  }
  const auto run_pool = [&host = host_, state = pending_](PoolSnapshot pool, PointUser use) {
    host.client_jobs().post_query([&host, state, pool = std::move(pool), use = std::move(use)]() mutable {
      const auto view = host.view();
      use(state->point(view, pending_transactions(*view, host.bodies(), *pool.waiting), pool.next_block_ms));
    });
  };
  if (read_pool_) {
    run_pool(read_pool_(), std::move(use));
    return;
  }
  read_pool(
      {}, [&host = host_, run_pool, requester = RequesterScope::current(), use = std::move(use)](auto waiting) mutable {
        const RequesterScope scope(std::move(requester));
        if (waiting) run_pool(PoolSnapshot{std::move(*waiting), host.wall_ms()}, std::move(use));
        else use(pass(waiting));
      });
}

template <class Request, class Value, class Query>
void NodeService::query_in_job(Request request, port::OneReply<Value> reply, Query query) {
  const port::BlockRef at = request.at;
  const bool pending = request.pending;
  with_point(
      at, pending,
      [request = std::move(request), reply = std::move(reply), query = std::move(query)](
          Result<std::unique_ptr<StatePoint>> point) mutable { reply(point ? query(**point, request) : pass(point)); });
}

// Executors know a state by its block's header, so requests for the pending state run on the node. So do confined
// calls, because an executor's error, such as a denial, counts as a failure of the executor.
void NodeService::handle(port::CallContract request, port::ReplyTo<port::CallContract> reply) {
  if (!request.path.empty() && !host_.view()->config().features.has(Feature::wasm)) {
    reply(fail(Code::bad_request, "`to` is not an address; enable feature_wasm to call contracts by path"));
    return;
  }
  if (request.as_transaction) put_in_new_second(host_, request);
  if (auto brief = try_brief_call(host_, watcher_, request)) return reply(std::move(brief));
  if (!watcher_ && has_executors() && !request.pending && !request.is_confined)
    return run_anywhere(*remote_, query_of(host_, QueryKind::call, std::move(request)), std::move(reply),
                        call_answer_of);
  const auto run = [watcher = watcher_](const StatePoint& point, const auto& call,
                                        const auto& state) -> Result<CallAnswer> {
    tracing::ConsoleTracer console;
    auto result = TRY(executor::call(point.context(), call, state, watcher ? &console : nullptr));
    CallAnswer answer = answer_of(point, std::move(result));
    if (watcher) tell(watcher, call, answer, console);
    return answer;
  };
  query_in_job(std::move(request), std::move(reply), call_query<CallAnswer>(host_, run));
}

void NodeService::handle(port::EstimateGas request, port::ReplyTo<port::EstimateGas> reply) {
  put_in_new_second(host_, request.call);
  // The ID is checked again after a failure, because the payment itself may have spent the balance meanwhile.
  const auto check_id = [&host = host_, sender = request.call.from, tag = payment_tag_of(request.call.access_list)] {
    const auto view = host.view();
    return state::check_payment_tag(*view, view->config().features, sender, tag);
  };
  if (const auto unused = check_id(); !unused) {
    reply(pass(unused));
    return;
  }
  if (!request.call.access_list.empty())
    reply = [check_id, next = std::move(reply)](const Result<std::uint64_t>& gas) mutable {
      const Result<void> unused = gas ? Result<void>() : check_id();
      next(unused ? gas : pass(unused));
    };
  if (has_executors() && !request.call.pending && !request.call.is_confined)
    return run_anywhere(*remote_, query_of(host_, QueryKind::estimate, std::move(request.call)), std::move(reply),
                        gas_of);
  const auto run = [](const StatePoint& point, const auto& call, const auto& state) {
    return executor::estimate_gas(point.context(), call, state);
  };
  query_in_job(std::move(request.call), std::move(reply), call_query<std::uint64_t>(host_, run));
}

void NodeService::handle(port::TraceCall request, port::ReplyTo<port::TraceCall> reply) {
  if (has_executors() && !request.call.pending && !request.transaction_index && !port::has_script(request.options))
    return run_anywhere(*remote_,
                        query_of(host_, QueryKind::trace, std::move(request.call), std::move(request.options)),
                        std::move(reply), json_of);
  const auto run = [processes = trace_processes_, options = request.options](const StatePoint& point, const auto& call,
                                                                             const auto& state) {
    return trace(point, state, {.context = point.context(), .options = options, .call = &call}, *processes);
  };
  if (!request.transaction_index) {
    query_in_job(std::move(request.call), std::move(reply), call_query<std::string>(host_, run));
    return;
  }
  host_.client_jobs().post_query(
      [view = host_.view(), run, request = std::move(request), reply = std::move(reply)]() mutable {
        reply(run_within_block<std::string>(view, request, run));
      });
}

void NodeService::handle(port::CreateAccessList request, port::ReplyTo<port::CreateAccessList> reply) {
  put_in_new_second(host_, request.call);
  const auto run = [](const StatePoint& point, const auto& call, const auto& state) {
    return create_access_list(point, state, call);
  };
  query_in_job(std::move(request.call), std::move(reply), call_query<port::CreateAccessList::Reply>(host_, run));
}

void NodeService::handle(port::Simulate request, port::ReplyTo<port::Simulate> reply) {
  const auto view = host_.view();
  for (const auto& block : request.blocks)
    for (const auto& one : block.calls)
      if (const auto meant = check_chain(one.call, view->config()); !meant) return reply(pass(meant));
  query_in_job(std::move(request), std::move(reply), simulate);
}

void NodeService::handle(port::GetAccount request, port::ReplyTo<port::GetAccount> reply) {
  if (request.pending) {
    query_in_job(request, std::move(reply), read_account);
    return;
  }
  const auto read = [&host = host_, request]() -> Result<port::GetAccount::Reply> {
    const auto point = TRY(StatePoint::at(host.view(), request.at));
    return read_account(*point, request);
  };
  auto account = read();
  // The pool has nothing from a contract, and nothing that belongs to an earlier block.
  const bool is_latest = std::holds_alternative<std::monostate>(request.at);
  if (request.skips_pool || !account || !is_latest || !request.path.empty() || account->code.size() > kDelegationSize)
    return reply(std::move(account));
  read_pool(request.address, [&host = host_, read, reply = std::move(reply)](auto waiting) mutable {
    if (!waiting) return reply(pass(waiting));
    host.news_jobs().post([read, next_nonce = (*waiting)->next_nonce, reply = std::move(reply)]() mutable {
      auto latest = read();
      if (latest) latest->pending_nonce = std::max(latest->nonce, next_nonce);
      reply(std::move(latest));
    });
  });
}

void NodeService::handle(port::GetContractPaths request, port::ReplyTo<port::GetContractPaths> reply) {
  host_.client_jobs().post_query([view = host_.view(), request = std::move(request),
                                  reply = std::move(reply)]() mutable { reply(read_paths(*view, request.addresses)); });
}

void NodeService::handle(port::GetStorage request, port::ReplyTo<port::GetStorage> reply) {
  if (request.pending) {
    query_in_job(request, std::move(reply), read_slot);
    return;
  }
  const auto point = StatePoint::at(host_.view(), request.at);
  reply(point ? read_slot(**point, request) : pass(point));
}

void NodeService::handle(port::GetStorageValues request, port::ReplyTo<port::GetStorageValues> reply) {
  query_in_job(std::move(request), std::move(reply), read_slots);
}

}  // namespace hanse::node
