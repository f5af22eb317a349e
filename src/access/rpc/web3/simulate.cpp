// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// eth_simulateV1: answers are blocks as eth_getBlockByNumber shows them, with what each call did.
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/shapes.hpp"

namespace hanse::rpc::web3 {
namespace {

using port::Simulate;

constexpr int kCallFailed = -32015;  // other than by a revert

void write_error(JsonWriter& json, const Receipt& receipt) {
  const RpcError error = call_error({.status = receipt.status, .output = receipt.output, .message = receipt.message});
  json.key("error").begin_object().key("message").text(error.message);
  json.key("code").number(std::int64_t{error.code == kReverted ? int{kReverted} : kCallFailed});
  if (!error.data.empty()) json.key("data").raw(error.data);
  json.end_object();
}

void write_call(JsonWriter& json, const Receipt& receipt, const port::BlockView& block,
                std::span<const std::uint64_t> peak_gas) {
  const bool good = receipt.status == 0;
  const Place place = place_of(block).of(receipt);
  json.begin_object().key("returnData").hex(good ? BytesView(receipt.output) : BytesView());
  json.key("logs").begin_array();
  for (std::uint32_t i = 0; i < receipt.logs.size(); ++i)
    write_log(json, receipt.logs[i], place, block.transaction_hashes[receipt.transaction_index],
              receipt.first_log_index + i);
  json.end_array().key("gasUsed").quantity(receipt.gas_used).key("status").quantity(std::uint64_t{good});
  if (receipt.transaction_index < peak_gas.size()) json.key("maxUsedGas").quantity(peak_gas[receipt.transaction_index]);
  if (!good) write_error(json, receipt);
  json.end_object();
}

Outcome simulated(Simulate::Reply& reply, std::uint64_t gas_limit, bool full) {
  if (reply.refused != 0) return refuse(reply.refused, std::move(reply.why));
  JsonWriter json;
  json.begin_array();
  for (Simulate::Simulated& one : reply.blocks) {
    const WholeBlock whole{std::move(one.block), std::move(one.receipts), one.instead.gas_limit.value_or(gas_limit),
                           one.instead};
    write_block_members(json.begin_object(), whole, full);
    json.key("calls").begin_array();
    for (const Receipt& receipt : whole.receipts) write_call(json, receipt, whole.block, one.peak_gas);
    json.end_array().end_object();
  }
  return json.end_array().take();
}

}  // namespace

void simulate(const Group& group, Params& params, Reply reply) {
  SimulationParam param = params.simulation(0);
  param.simulation.at = params.block_ref(1, "block");
  param.simulation.pending = params.is_pending(1);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(
      port::GetGroupInfo{},
      then(std::move(reply), node_error,
           [node = group.node, param = std::move(param)](const port::GetGroupInfo::Reply& info, Reply reply) mutable {
             const auto write = [gas_limit = info.config.block_gas_limit, full = param.full](Simulate::Reply& result) {
               return simulated(result, gas_limit, full);
             };
             node->send(std::move(param.simulation), answer_with(std::move(reply), node_error, write));
           }));
}

}  // namespace hanse::rpc::web3
