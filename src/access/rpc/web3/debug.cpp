// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <simdjson.h>

#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/whole_block.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {
namespace {

std::string as_is(std::string& json) { return std::move(json); }

std::string access_list(const port::CreateAccessList::Reply& result) {
  JsonWriter json;
  write_access_list(json.begin_object().key("accessList"), result.list);
  if (!result.error.empty()) json.key("error").text(result.error);
  return json.key("gasUsed").quantity(result.gas_used).end_object().take();
}

Outcome refuse_pending() {
  return refuse(kServerError, "tracing the pending block is not supported: it has not been executed");
}

const port::TraceOptions kParityCalls{.tracer = port::TracerKind::flat_calls, .with_parity_errors = true};

// Of geth's [{txHash, result: [a, b]}, {txHash, result: [c]}] the list [a, b, c].
std::string joined(std::string& by_transaction) {
  simdjson::dom::parser parser;
  simdjson::dom::array transactions, calls;
  std::string list = "[";
  if (parser.parse(by_transaction).get(transactions) != simdjson::SUCCESS) return "[]";
  for (const simdjson::dom::element one : transactions)
    if (one["result"].get(calls) == simdjson::SUCCESS)
      for (const simdjson::dom::element call : calls) list += (list.size() > 1 ? "," : "") + simdjson::minify(call);
  return list + ']';
}

// Null for what is not there.
template <class Request>
void answer_with_calls(const Group& group, const Params& params, Request request, Reply reply,
                       std::string (*write)(std::string&)) {
  if (!params.ok()) return reply(params.refusal());
  group.node->send(std::move(request), [write, reply = std::move(reply)](Result<std::string> list) mutable {
    if (list) reply(write(*list));
    else reply(null_or_error(list.error()));
  });
}

}  // namespace

void trace_transaction(const Group& group, Params& params, Reply reply) {
  const port::TraceTransaction request{params.hash(0, "transaction hash"),
                                       params.trace_options(1, group.javascript_tracers)};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error, as_is));
}

void trace_block(const Group& group, Params& params, Reply reply) {
  const port::TraceBlock request{params.block_ref(0, "block"), params.trace_options(1, group.javascript_tracers)};
  const bool pending = params.is_pending(0);
  if (!params.ok()) return reply(params.refusal());
  if (pending) return reply(refuse_pending());
  group.node->send(request, answer_with(std::move(reply), node_error, as_is));
}

void list_calls_of_transaction(const Group& group, Params& params, Reply reply) {
  answer_with_calls(group, params, port::TraceTransaction{params.hash(0, "transaction hash"), kParityCalls},
                    std::move(reply), as_is);
}

void list_calls_of_block(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  if (params.is_pending(0)) return reply(refuse_pending());
  answer_with_calls(group, params, port::TraceBlock{block, kParityCalls}, std::move(reply), joined);
}

void trace_call(const Group& group, Params& params, Reply reply) {
  port::TraceCall request{.call = call_at(params), .options = params.trace_options(2, group.javascript_tracers, true)};
  TraceCallParam upon = params.trace_call_options(2);
  request.call.overrides = std::move(upon.accounts);
  request.call.block = upon.block;
  request.transaction_index = upon.transaction_index;
  if (!params.ok()) return reply(params.refusal());
  group.node->send(std::move(request), answer_with(std::move(reply), node_error, as_is));
}

void create_access_list(const Group& group, Params& params, Reply reply) {
  port::CreateAccessList request{call_at(params)};
  run_where_sent(request.call);
  request.call.overrides = params.state_override(2);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(std::move(request), answer_with(std::move(reply), node_error, access_list));
}

}  // namespace hanse::rpc::web3
