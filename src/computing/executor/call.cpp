// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls without effect, and the gas that one needs.
#include "base/check.hpp"
#include "base/hex.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint64_t kBriefGas = 100'000;   // a fraction of a millisecond

std::uint64_t gas_limit_of(const GroupConfig& config, const CallRequest& request) {
  return request.gas_limit == 0 ? config.tx_gas_limit : std::min(request.gas_limit, config.tx_gas_limit);
}

// What a client asks may be read by anybody; what it is about to send needs the sender's permissions.
enum class Purpose { to_know, to_send };

Result<vm::Outcome> run(Workspace& workspace, const GroupConfig& config, const CallRequest& request, Purpose purpose,
                        std::uint64_t gas_limit, vm::Tracer* tracer = nullptr) {
  const TransactionKind kind = request.is_native ? TransactionKind::native : TransactionKind::web3;
  const vm::Message message{.type = static_cast<std::uint8_t>(request.access_list.empty() ? 0 : 1),
                            .keep_nonce = true,
                            .sender_may_have_code = true,
                            .is_question = purpose == Purpose::to_know,
                            .from = request.from,
                            .to = request.to,
                            .gas_limit = gas_limit,
                            .code_size_max = code_size_max(config.features, kind),
                            .gas_price = config.gas_price.is_zero() ? U256() : request.gas_price,
                            .value = request.value,
                            .input = request.input,
                            .access_list = request.access_list};
  workspace.journal.begin_transaction();
  workspace.evm.trace(tracer);
  if (tracer) tracer->begin(message, workspace.block, workspace.journal);
  auto ended = workspace.evm.transact(message);
  if (!ended) return pass(ended);
  if (request.is_native) refuse_unread(workspace.evm, config, message, *ended);
  if (tracer) tracer->end(ended->gas_used, ended->text);
  workspace.journal.end_transaction(false);
  return std::move(*ended);
}

std::unexpected<Error> failure(const vm::Outcome& outcome) {
  if (outcome.ending != vm::Ending::reverted) return fail(Code::execution_failed, "execution failed: {}", outcome.text);
  return fail(Code::execution_reverted, "execution {}, data {}", message_of(outcome), to_hex0x(outcome.output));
}

CallResult result_of(const vm::Evm& evm, const CallRequest& request, vm::Outcome outcome) {
  std::string message = message_of(outcome);
  return {status_of(evm, request.to, outcome), std::move(outcome.output), outcome.gas_used, std::move(message)};
}

}  // namespace

Result<CallResult> call(const BlockContext& context, const CallRequest& request, const state::StateReader& state,
                        vm::Tracer* tracer) {
  const GroupConfig& config = *context.config;
  Workspace workspace(context, state);
  begin_block(context, workspace.journal);
  put_instead(config, request.block, workspace.block);
  const std::uint64_t gas_limit = gas_limit_of(config, request);
  const auto run_for = [&](vm::Tracer* told) {
    return run(workspace, config, request, Purpose::to_know, gas_limit, told);
  };
  if (vm::Tracer* first = tracer ? tracer->rehearsal() : nullptr)
    if (const auto rehearsed = run_for(first); !rehearsed) return pass(rehearsed);
  auto outcome = run_for(tracer);
  if (!outcome) return pass(outcome);
  return result_of(workspace.evm, request, std::move(*outcome));
}

std::optional<CallResult> call_briefly(const BlockContext& context, const CallRequest& request,
                                       const state::StateReader& state, vm::Tracer* tracer) {
  const GroupConfig& config = *context.config;
  const bool is_paid = !config.gas_price.is_zero() && !request.gas_price.is_zero();   // who cannot pay depends on the limit
  if (is_paid || gas_limit_of(config, request) < kBriefGas) return std::nullopt;
  Workspace workspace(context, state);
  begin_block(context, workspace.journal);
  put_instead(config, request.block, workspace.block);
  workspace.block.brief = true;
  auto outcome = run(workspace, config, request, Purpose::to_know, kBriefGas, tracer);
  if (!outcome || (outcome->ending != vm::Ending::success && outcome->ending != vm::Ending::reverted)) return std::nullopt;
  return result_of(workspace.evm, request, std::move(*outcome));
}

Result<std::uint64_t> estimate_gas(const BlockContext& context, const CallRequest& request,
                                   const state::StateReader& state) {
  const GroupConfig& config = *context.config;
  Workspace workspace(context, state);
  begin_block(context, workspace.journal);
  put_instead(config, request.block, workspace.block);
  std::uint64_t enough = gas_limit_of(config, request);
  auto outcome = run(workspace, config, request, Purpose::to_send, enough);
  if (!outcome) return pass(outcome);
  if (outcome->ending != vm::Ending::success) return failure(*outcome);
  const auto try_with = [&](std::uint64_t gas_limit) -> Result<bool> {
    auto tried = run(workspace, config, request, Purpose::to_send, gas_limit);
    if (!tried) return pass(tried);
    return tried->ending == vm::Ending::success;
  };

  // Less than what was used cannot do. More may be needed on the way (refunds, the 63/64 that a call passes on), mostly
  // little more: so look upwards in growing steps before halving.
  std::uint64_t too_little = outcome->gas_used - 1;
  for (std::uint64_t step = 1; too_little + step < enough; step *= 4) {
    auto succeeds = try_with(too_little + step);
    if (!succeeds) return pass(succeeds);
    if (*succeeds) enough = too_little + step;
    else too_little += step;
  }
  while (too_little + 1 < enough) {
    const std::uint64_t middle = too_little + (enough - too_little) / 2;
    auto succeeds = try_with(middle);
    if (!succeeds) return pass(succeeds);
    (*succeeds ? enough : too_little) = middle;
  }
  return enough;
}

}  // namespace hanse::executor
