// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/call.hpp"

#include "base/hex.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/calls/function_guard.hpp"
#include "computing/executor/calls/prepared_call.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint64_t kBriefGas = 100'000;   // a fraction of a millisecond

std::uint64_t capped_gas(const vm::BlockInfo& block, const CallRequest& request) {
  const std::uint64_t cap =
      std::min({block.tx_gas_limit_max, block.gas_limit, request.gas_cap.value_or(block.gas_limit)});
  return request.gas_limit == 0 ? cap : std::min(request.gas_limit, cap);
}

Result<void> set_up(const BlockContext& context, const CallRequest& request, Workspace& workspace) {
  begin_block(context, workspace.journal);
  put_instead(*context.config, request.block, workspace.block);
  return override_contracts(*context.config, request.code_overrides, workspace);
}

// Returns the result of `run` and rolls back its changes.
template <class Run>
Result<vm::Outcome> rolled_back(Workspace& workspace, const Run& run) {
  workspace.journal.begin_transaction();
  auto outcome = run();
  if (outcome) workspace.journal.end_transaction(false);
  return outcome;
}

// Why there is no estimate. `allowance` is the part of `limit` that the sender can pay for.
std::unexpected<Error> estimate_error(const vm::Outcome& outcome, std::uint64_t allowance, std::uint64_t limit) {
  if (outcome.ending == vm::Ending::reverted)
    return fail(Code::execution_reverted, "execution {}, data {}", message_of(outcome), to_hex0x(outcome.output));
  if (outcome.reason != vm::Reason::out_of_gas && outcome.reason != vm::Reason::intrinsic_gas)
    return fail(Code::execution_failed, "{}", outcome.text);
  return fail(Code::execution_failed, "gas required exceeds allowance ({}): {}", allowance,
              allowance < limit ? "insufficient funds for gas * price + value" : outcome.text);
}

CallResult result_of(const vm::Evm& evm, const std::optional<Address>& to, vm::Outcome outcome) {
  std::string message = message_of(outcome);
  return {status_of(evm, to, outcome), std::move(outcome.output), outcome.gas_used, std::move(message),
          outcome.ending == vm::Ending::rejected};
}

Result<std::uint64_t> find_lowest_gas(const GroupConfig& config, const CallRequest& request, Workspace& workspace) {
  PreparedCall prepared(workspace, config, request);
  prepared.message().is_question = false;
  const auto limit = TRY(prepared.choose_limit(capped_gas(workspace.block, request)));
  std::uint64_t enough = prepared.affordable_gas(limit);
  const auto outcome = TRY(rolled_back(workspace, [&] { return prepared.run_affordable(limit); }));
  if (outcome.ending != vm::Ending::success) return estimate_error(outcome, enough, limit);
  const auto try_with = [&](std::uint64_t gas_limit) -> Result<bool> {
    const auto tried = TRY(rolled_back(workspace, [&] { return prepared.run(gas_limit); }));
    return tried.ending == vm::Ending::success;
  };

  // The gas used before refunds is a lower bound, and mostly suffices. A call that passes on 63/64 of its gas needs a
  // little more, so the search goes upwards in growing steps before it halves. Like geth, it stops within 1.5%.
  std::uint64_t too_little = std::max(outcome.gas_used, outcome.peak_gas) - 1;
  const std::uint64_t tolerance = std::max<std::uint64_t>(too_little / 200 * 3, 1);
  for (std::uint64_t step = 1; too_little + step < enough; step = step < tolerance ? tolerance : 2 * step) {
    if (TRY(try_with(too_little + step))) enough = too_little + step;
    else too_little += step;
  }
  while (too_little + tolerance < enough) {
    const std::uint64_t middle = too_little + (enough - too_little) / 2;
    (TRY(try_with(middle)) ? enough : too_little) = middle;
  }
  return enough;
}

}  // namespace

std::vector<CodeOverride> code_overrides_of(std::span<const port::AccountOverride> overrides) {
  std::vector<CodeOverride> out;
  for (const port::AccountOverride& account : overrides)
    if (account.code || account.move_precompile_to) out.push_back({account.address, account.move_precompile_to});
  return out;
}

CallRequest call_request(const port::CallContract& call) {
  return {.from = call.from,
          .to = call.to,
          .value = call.value,
          .input = call.input,
          .gas_limit = call.gas_limit,
          .gas_price = call.gas_price,
          .access_list = call.access_list,
          .block = call.block,
          .is_native = call.is_native,
          .tip = call.tip,
          .authorizations = call.authorizations,
          .as_transaction = call.as_transaction,
          .code_overrides = code_overrides_of(call.overrides),
          .path = call.path,
          .is_confined = call.is_confined,
          .allowed_functions = call.allowed_functions};
}

Result<CallResult> call(const BlockContext& context, const CallRequest& request, const state::StateReader& state,
                        vm::Tracer* tracer) {
  Workspace workspace(context, state);
  TRY(set_up(context, request, workspace));
  FunctionGuard guard(request, workspace);
  PreparedCall prepared(workspace, *context.config, request);
  const std::uint64_t cap = capped_gas(workspace.block, request);
  const bool is_limit_exact = request.gas_limit != 0 && !request.as_transaction;
  const auto limit = TRY(is_limit_exact ? cap : prepared.choose_limit(cap));
  const auto run_for = [&](vm::Tracer* observer) {
    return rolled_back(workspace, [&] {
      return is_limit_exact ? prepared.run(limit, observer) : prepared.run_affordable(limit, observer);
    });
  };
  if (vm::Tracer* first = tracer ? tracer->rehearsal() : nullptr) TRY(run_for(first));
  auto outcome = TRY(run_for(tracer));
  TRY(guard.check());
  return result_of(workspace.evm, prepared.message().to, std::move(outcome));
}

std::optional<CallResult> call_briefly(const BlockContext& context, const CallRequest& request,
                                       const state::StateReader& state, vm::Tracer* tracer) {
  const GroupConfig& config = *context.config;
  // What a call pays depends on its gas limit, and each authorization costs a signature recovery.
  const bool is_paid = !request.gas_price.is_zero() && (!config.gas_price.is_zero() || request.block.base_fee);
  if (is_paid || !request.authorizations.empty()) return std::nullopt;
  Workspace workspace(context, state);
  const auto ready = set_up(context, request, workspace);
  if (!ready || capped_gas(workspace.block, request) < kBriefGas) return std::nullopt;
  workspace.block.brief = true;
  FunctionGuard guard(request, workspace);
  PreparedCall prepared(workspace, config, request);
  auto outcome = rolled_back(workspace, [&] { return prepared.run(kBriefGas, tracer); });
  if (!guard.check()) return std::nullopt;  // call() reports the violation.
  if (!outcome || (outcome->ending != vm::Ending::success && outcome->ending != vm::Ending::reverted)) return std::nullopt;
  return result_of(workspace.evm, prepared.message().to, std::move(*outcome));
}

Result<std::uint64_t> estimate_gas(const BlockContext& context, const CallRequest& request,
                                   const state::StateReader& state) {
  Workspace workspace(context, state);
  TRY(set_up(context, request, workspace));
  FunctionGuard guard(request, workspace);
  auto gas = find_lowest_gas(*context.config, request, workspace);
  TRY(guard.check());
  return gas;
}

}  // namespace hanse::executor
