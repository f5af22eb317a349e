// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::web3 {
namespace {

using port::CallContract;
using port::EstimateGas;

Outcome call_outcome(const CallContract::Reply& result) {
  if (result.status != 0) return std::unexpected(call_error(result));
  return JsonWriter().hex(result.output).take();
}

}  // namespace

CallContract call_at(Params& params, std::size_t block_place) {
  CallContract call = params.contract_call(0);
  call.at = params.block_ref(block_place, "block");
  call.pending = params.is_pending(block_place);
  call.in_next_block = call.pending;
  return call;
}

CallContract call_with_overrides(Params& params) {
  CallContract call = call_at(params);
  call.overrides = params.state_override(2);
  call.block = params.block_override(3);
  return call;
}

void run_where_sent(CallContract& call) {
  call.as_transaction = true;
  if (call.at == port::BlockRef()) call.in_next_block = true;
}

// As in geth, a gas limit that no transaction could meet is a placeholder.
CallContract call_to_estimate(CallContract call) {
  constexpr std::uint64_t kTransferGas = 21'000;
  if (call.gas_limit < kTransferGas) call.gas_limit = 0;
  run_where_sent(call);
  return call;
}

void with_gas_of(const Group& group, CallContract call, Reply reply, GasUser use) {
  call = call_to_estimate(std::move(call));
  group.node->send(EstimateGas{call}, [node = group.node, call, use = std::move(use),
                                       reply = std::move(reply)](Result<std::uint64_t> gas) mutable {
    if (gas) return use(*gas, std::move(reply));
    if (gas.error().code != Code::execution_reverted) return reply(std::unexpected(node_error(gas.error())));
    // Clients decode the reason from the data of this very error: run the call once more for its output.
    node->send(call, answer_with(std::move(reply), node_error,
                                 [error = gas.error()](const CallContract::Reply& result) -> Outcome {
                                   return std::unexpected(result.status != 0 ? call_error(result) : node_error(error));
                                 }));
  });
}

void call(const Group& group, Params& params, Reply reply) {
  CallContract call = call_with_overrides(params);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(std::move(call), answer_with(std::move(reply), node_error, call_outcome));
}

void estimate_gas(const Group& group, Params& params, Reply reply) {
  CallContract call = call_with_overrides(params);
  if (!params.ok()) return reply(params.refusal());
  with_gas_of(group, std::move(call), std::move(reply),
              [](std::uint64_t gas, Reply reply) { reply(JsonWriter().quantity(gas).take()); });
}

}  // namespace hanse::rpc::web3
