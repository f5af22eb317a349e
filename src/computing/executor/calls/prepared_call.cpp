// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/prepared_call.hpp"

#include <bit>
#include <limits>

#include "computing/precompiled/permissions/sender_rules.hpp"
#include "computing/tracing/names.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/ethereum/ethereum_precompiles.hpp"
#include "protocol/limits.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::executor {
namespace {

U256 effective_price(const CallRequest& request, U256 base_fee) {
  if (!request.tip || !add_to(base_fee, *request.tip)) return request.gas_price;
  return std::min(base_fee, request.gas_price);
}

bool is_free_call(const GroupConfig& config, const CallRequest& request, state::Journal& journal) {
  if (!request.authorizations.empty()) return false;
  const Transaction tx{
      .sender = request.from, .to = request.to, .value = request.value, .input = to_bytes(request.input)};
  return precompiled::is_fee_exempt(config, tx, journal);
}

std::uint8_t type_of(const CallRequest& request) {
  if (!request.authorizations.empty()) return 4;
  return request.access_list.empty() ? 0 : 1;
}

std::string describe_halt(const vm::Message& message, const vm::Outcome& outcome) {
  const vm::FrameEnd end{
      .ending = outcome.ending, .reason = outcome.reason, .text = outcome.text, .last_opcode = outcome.last_opcode};
  return tracing::failure_name(message.to ? vm::CALL : vm::CREATE, end);
}

}  // namespace

Result<void> override_contracts(const GroupConfig& config, std::span<const CodeOverride> overrides,
                                Workspace& workspace) {
  const auto precompiles = ethereum_precompiles(config.features);
  for (const auto& [address, moved_to] : overrides) {
    workspace.contracts.overridden[address] = 0;
    if (!moved_to) continue;
    const auto moved = std::ranges::find(precompiles, address, &EthereumPrecompile::address);
    if (moved == precompiles.end())
      return fail(Code::execution_failed, "account {} is not a precompile", checksum_address(config.suite, address));
    workspace.contracts.overridden[*moved_to] = moved->number;
  }
  return {};
}

PreparedCall::PreparedCall(Workspace& workspace, const GroupConfig& config, const CallRequest& request)
    : workspace_(workspace), config_(config), is_native_(request.is_native), price_min_(config.gas_price) {
  if (const auto* sender = workspace.journal.peek_account(request.from)) {  // a read error stays in the journal
    balance_ = sender->balance;
    account_nonce_ = sender->nonce;
  }
  if (!price_min_.is_zero() && is_free_call(config, request, workspace.journal)) price_min_ = {};
  const bool is_charged = !price_min_.is_zero() || workspace.block.base_fee != 0;
  if (is_charged) fee_cap_ = request.gas_price;
  // The nonce is incremented as in a transaction: an authorization that the sender signed depends on it.
  message_ = {.type = type_of(request),
              .keep_nonce = is_native_ || account_nonce_ == std::numeric_limits<std::uint64_t>::max(),
              .sender_may_have_code = true,
              .is_question = !request.as_transaction,
              .from = request.from,
              .to = request.to,
              .nonce = account_nonce_,
              .code_size_max = code_size_limit(config, is_native_ ? TransactionKind::native : TransactionKind::web3),
              .gas_price = is_charged ? effective_price(request, workspace.block.base_fee) : U256(),
              .value = request.value,
              .input = request.input,
              .access_list = request.access_list,
              .authorizations = request.authorizations,
              .skips_base_fee = fee_cap_.is_zero()};
  if (!request.path.empty()) path_.prepare_call(config, request.path, workspace.journal, message_);
}

std::optional<U256> PreparedCall::cost_of(std::uint64_t gas) const {
  U256 cost = fee_cap_;
  if (!multiply_by(cost, gas) || !add_to(cost, message_.value)) return std::nullopt;
  return cost;
}

bool PreparedCall::can_pay(std::uint64_t gas) const {
  const auto cost = cost_of(gas);
  return cost && *cost <= balance_;
}

std::uint64_t PreparedCall::affordable_gas(std::uint64_t limit) const {
  if (can_pay(limit)) return limit;
  std::uint64_t gas = 0;
  for (std::uint64_t bit = std::bit_floor(limit); bit != 0; bit >>= 1)
    if (can_pay(gas | bit)) gas |= bit;
  return gas;
}

Result<std::uint64_t> PreparedCall::choose_limit(std::uint64_t limit) {
  constexpr std::uint64_t kEthereumGasCap = 1U << 24;  // EIP-7825
  if (fee_cap_.is_zero() || limit <= kEthereumGasCap) return limit;
  const auto* sender = workspace_.journal.peek_account(message_.from);
  if (message_.authorizations.empty() && (sender == nullptr || sender->code_hash.is_zero())) return limit;
  workspace_.journal.begin_transaction();
  const auto outcome = TRY(run(kEthereumGasCap));
  workspace_.journal.end_transaction(false);
  return outcome.ending == vm::Ending::success ? kEthereumGasCap : limit;
}

vm::Outcome PreparedCall::insufficient_funds(std::uint64_t gas) const {
  const auto cost = cost_of(gas);
  return {.ending = vm::Ending::rejected,
          .reason = vm::Reason::cannot_pay,
          .text = fmt::format("insufficient funds for gas * price + value: address {} have {} want {}",
                              checksum_address(config_.suite, message_.from), balance_.to_decimal(),
                              cost ? cost->to_decimal() : "more than 256 bits")};
}

std::string PreparedCall::describe_rejection(const vm::Outcome& outcome) const {
  const std::string sender = checksum_address(config_.suite, message_.from);
  switch (outcome.reason) {
    case vm::Reason::nonce_too_low:
      return fmt::format("nonce too low: address {}, tx: {} state: {}", sender, message_.nonce, account_nonce_);
    case vm::Reason::nonce_too_high:
      return fmt::format("nonce too high: address {}, tx: {} state: {}", sender, message_.nonce, account_nonce_);
    case vm::Reason::cannot_pay:
      return insufficient_funds(message_.gas_limit).text;
    case vm::Reason::intrinsic_gas:
      return fmt::format("intrinsic gas too low: {}", outcome.text);
    case vm::Reason::init_code_too_long:
      return fmt::format("max initcode size exceeded: code size {} limit {}", message_.input.size(),
                         workspace_.block.has_wasm && is_wasm_init_code(message_.input) ? kWasmInitCodeSizeMax
                                                                                        : 2 * message_.code_size_max);
    case vm::Reason::gas_limit_too_high:
      return "exceeds block gas limit";
    default:
      if (message_.skips_base_fee || fee_cap_ >= U256(workspace_.block.base_fee)) return outcome.text;
      return fmt::format("max fee per gas less than block base fee: address {}, maxFeePerGas: {}, baseFee: {}", sender,
                         fee_cap_.to_decimal(), workspace_.block.base_fee);
  }
}

Result<vm::Outcome> PreparedCall::run(std::uint64_t gas_limit, vm::Tracer* tracer) {
  if (const auto& error = workspace_.journal.error()) return std::unexpected(*error);
  // The EVM compares the balance with the effective price. A transaction must be able to pay its fee cap.
  if (fee_cap_ != message_.gas_price && !can_pay(gas_limit)) return insufficient_funds(gas_limit);
  message_.gas_limit = gas_limit;
  workspace_.evm.trace(tracer);
  if (tracer != nullptr) tracer->begin(message_, workspace_.block, workspace_.journal);
  auto outcome = workspace_.evm.transact(message_);
  if (!outcome) return outcome;
  if (is_native_) refuse_unread(workspace_.evm, config_, message_, *outcome);
  else if (outcome->ending == vm::Ending::rejected) outcome->text = describe_rejection(*outcome);
  else if (outcome->ending == vm::Ending::halted) outcome->text = describe_halt(message_, *outcome);
  if (tracer != nullptr) tracer->end(outcome->gas_used, outcome->text);
  return outcome;
}

Result<vm::Outcome> PreparedCall::run_affordable(std::uint64_t limit, vm::Tracer* tracer) {
  const std::uint64_t gas = affordable_gas(limit);
  // If not even a transfer is affordable, the EVM reports that, or an error that it checks first.
  auto outcome = run(std::min(limit, std::max(gas, kTransferGas)), tracer);
  if (outcome && gas < limit && outcome->reason == vm::Reason::intrinsic_gas)
    return insufficient_funds(message_.gas_limit + 1);
  return outcome;
}

}  // namespace hanse::executor
