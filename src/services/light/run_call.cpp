// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/run_call.hpp"

#include "computing/executor/calls/call.hpp"
#include "computing/executor/calls/overridden_state.hpp"
#include "protocol/transactions/any_sender.hpp"
#include "services/light/proven_state.hpp"

namespace hanse::light {
namespace {

using CallReply = port::CallContract::Reply;
using Run = Result<executor::CallResult> (*)(const executor::BlockContext&, const executor::CallRequest&,
                                             const state::StateReader&);

TimeMs wall_ms() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch())
      .count();
}

// As on a node, a call at `latest` sees the present time, unless the chain is a development chain.
executor::BlockContext context_after(const Block& block, const GroupConfig& config, const port::CallContract& call) {
  const bool in_next_block = call.in_next_block;
  const bool is_now =
      in_next_block || (std::holds_alternative<std::monostate>(call.at) && !config.features.has(kAnySender));
  const BlockHeader& header = block.header;
  executor::BlockContext context{.config = &config};
  context.head.epoch = config.epoch;
  context.head.proposer = static_cast<NodeIndex>(header.sealer);
  context.head.number = header.number + (in_next_block ? 1 : 0);
  context.head.time_ms = is_now ? std::max(header.timestamp_ms, wall_ms()) : header.timestamp_ms;
  context.parent_header = in_next_block ? block.hash : header.parent_hash;
  context.is_over = !in_next_block;
  return context;
}

Result<CallReply> run_after(ProvenChain& chain, const BlockPtr& block, const port::CallContract& call,
                            const std::atomic<bool>& is_late, Run run) {
  const auto config = TRY(chain.config_after(*block));
  if ((config.features.bits & ~Features::known().bits) != 0)
    return fail(Code::not_supported,
                "the group uses features that this version does not support; upgrade the light client");
  if (call.chain_id.value_or(config.web3_chain_id) != config.web3_chain_id)
    return fail(Code::execution_failed, "chainId does not match node's (have={}, want={})", *call.chain_id,
                config.web3_chain_id);
  const ProvenState proven(chain, block, is_late);
  std::optional<Error> unread;
  executor::BlockContext context = context_after(*block, config, call);
  context.discarded = &is_late;
  context.block_hash = [&](BlockNumber number) {
    const auto hash = unread ? Hash() : proven.block_hash(number);
    if (!hash) unread = hash.error();
    return hash.value_or(Hash());
  };
  executor::CallRequest request = executor::call_request(call);
  request.gas_cap = kCallGasMax;
  const auto state = executor::OverriddenState::over(proven, config.suite, call.overrides);
  auto result = state ? run(context, request, *state) : pass(state);
  if ((unread || !result) && is_late)
    return fail(Code::too_large, "the call timed out in the light client; send it to a node");
  if (unread) return std::unexpected(*unread);
  if (!result) return pass(result);
  return CallReply{result->status, std::move(result->output), result->gas_used, std::move(result->message),
                   block->header.number};
}

Result<executor::CallResult> call_once(const executor::BlockContext& context, const executor::CallRequest& request,
                                       const state::StateReader& state) {
  return executor::call(context, request, state);
}

// Clients decode the reason of a revert from its output, which only a call gives.
Result<executor::CallResult> estimate(const executor::BlockContext& context, const executor::CallRequest& request,
                                      const state::StateReader& state) {
  const auto gas = executor::estimate_gas(context, request, state);
  if (gas) return executor::CallResult{.gas_used = *gas};
  if (gas.error().code != Code::execution_reverted) return pass(gas);
  auto again = executor::call(context, request, state);
  return again && again->status == 0 ? pass(gas) : again;
}

}  // namespace

Result<CallReply> run_call(ProvenChain& chain, const port::CallContract& call, const std::atomic<bool>& is_late) {
  return run_after(chain, TRY(chain.block(call.at)), call, is_late, call_once);
}

Result<CallReply> run_estimate(ProvenChain& chain, port::CallContract call, const std::atomic<bool>& is_late) {
  const auto block = TRY(chain.block(call.at));
  // A contract may use more gas once the timestamp advances, so estimate in a later second, as a node does.
  const TimeMs latest_s = block->header.timestamp_ms / 1000;
  if (call.in_next_block && !call.block.timestamp_s && wall_ms() / 1000 <= latest_s)
    call.block.timestamp_s = static_cast<std::uint64_t>(latest_s) + 1;
  return run_after(chain, block, call, is_late, estimate);
}

}  // namespace hanse::light
