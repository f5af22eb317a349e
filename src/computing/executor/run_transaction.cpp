// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/run_transaction.hpp"

#include <limits>

#include "base/check.hpp"
#include "codec/abi.hpp"
#include "computing/executor/code_caches.hpp"
#include "computing/executor/path_message.hpp"
#include "computing/executor/payment_check.hpp"
#include "computing/fisco2/rules.hpp"
#include "computing/liquid/requests.hpp"
#include "computing/precompiled/permissions/sender_rules.hpp"
#include "computing/precompiled/precompiled.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/committee.hpp"
#include "protocol/created_address.hpp"
#include "protocol/fees.hpp"
#include "protocol/limits.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"
#include "protocol/status.hpp"
#include "protocol/transactions/any_sender.hpp"

namespace hanse::executor {
namespace {

// What the EVM sees of the block before and of who proposed this one, as JSON-RPC shows him (`miner`): he earns what
// transactions pay for gas. A thread remembers the last, because calls ask at the same block again and again.
struct Derived {
  Suite suite = Suite::standard;
  Hash parent;
  NodeId proposer;                                    // zero: genesis has none
  Hash prevrandao;
  Address beneficiary;
};
const Derived& derived_from(const BlockContext& context) {
  static thread_local std::optional<Derived> last;
  const GroupConfig& config = *context.config;
  const NodeId proposer = context.head.proposer < config.sealers.size() ? config.sealers[context.head.proposer].node : NodeId{};
  if (last && last->suite == config.suite && last->parent == context.parent_header && last->proposer == proposer) return *last;
  return last.emplace(Derived{config.suite, context.parent_header, proposer, hash_of(config.suite, context.parent_header),
                              proposer == NodeId{} ? Address{} : address_of(config.suite, proposer)});
}

vm::BlockInfo ethereum_block(const BlockContext& context) {
  const GroupConfig& config = *context.config;
  const Derived& derived = derived_from(context);
  return {.fork = config.features.has(Feature::evm_osaka) ? vm::Fork::osaka : vm::Fork::prague,
          .chain_id = config.web3_chain_id,
          .tx_gas_limit_max = config.tx_gas_limit,
          .gas_limit = config.block_gas_limit,
          .number = context.head.number,
          .timestamp = static_cast<std::uint64_t>(context.head.time_ms / 1000),
          .prevrandao = context.prevrandao.value_or(derived.prevrandao),
          .beneficiary = derived.beneficiary,
          .block_hash = context.block_hash,
          .discarded = context.discarded,
          .has_wasm = config.features.has(Feature::wasm),
          .time_s = context.head.time_ms / 1000};
}

// As FISCO BCOS shows it to contracts: docs/reference/compatibility.md. Nobody earns what is paid for gas.
vm::BlockInfo native_block(const BlockContext& context) {
  const GroupConfig& config = *context.config;
  vm::BlockInfo block = ethereum_block(context);
  if (contracts_read_ms(config)) block.timestamp = static_cast<std::uint64_t>(context.head.time_ms);
  block.gas_limit = config.tx_gas_limit;
  block.prevrandao = {};
  block.beneficiary = {};
  block.codeless_hash_is_zero = true;
  if (config.features.has(Feature::fisco2_rules)) {
    block.chain_id = 0;
    block.removes_destroyed_code = true;
    block.creates_from_zero = config.features.has(Feature::fisco2_addresses);
  }
  return block;
}

vm::BlockInfo block_info(const BlockContext& context) {
  return context.config->features.has(Feature::native_rules) ? native_block(context) : ethereum_block(context);
}

vm::Contracts contracts_of(const GroupConfig& config) {
  vm::Contracts contracts = precompiled::contracts(config);
  if (config.features.has(Feature::fisco2_rules)) precompiled::fisco2::install(config, contracts);
  contracts.wasm = [&config](const vm::WasmRequest& request, vm::Evm& evm) {
    return liquid::handle_request(config, request, evm);
  };
  return contracts;
}

std::int32_t number_of(Code code) { return static_cast<std::int32_t>(code); }
using hanse::number_of;

Result<void> store_abi(const GroupConfig& config, state::Journal& journal, const Transaction& tx,
                       const Address& contract) {
  if (tx.kind != TransactionKind::native || tx.abi.empty()) return {};
  // A WebAssembly creation validates and stores its own ABI.
  if (config.features.has(Feature::wasm) && (!tx.path.empty() || is_wasm_init_code(tx.input))) return {};
  return journal.set_row("abi", contract, to_bytes(tx.abi));
}

vm::Message message_for(const GroupConfig& config, const Transaction& tx) {
  const bool is_native = tx.kind == TransactionKind::native;
  vm::Message message{.type = is_native ? std::uint8_t{0} : tx.type,
                      .keep_nonce = is_native,
                      .sender_may_have_code = config.features.has(kAnySender),
                      .from = tx.sender,
                      .to = tx.to,
                      .nonce = tx.nonce,
                      .gas_limit = usable_gas_limit(config, tx),
                      .code_size_max = code_size_limit(config, tx.kind),
                      .gas_price = effective_gas_price(config, tx),
                      .value = tx.value,
                      .input = tx.input,
                      .access_list = tx.access_list,
                      .authorizations = tx.authorizations};
  if (is_native && !tx.to) message.created = created_address(config.suite, tx.sender, tx.hash, tx.input);
  return message;
}

// As on FISCO BCOS 2.x, the address follows from the number of the sender's deployments. The account's nonce counts
// them, so that they cannot collide with its Ethereum deployments. A read error stays in the journal.
void deploy_at_nonce(state::Journal& journal, vm::Message& message) {
  const auto* sender = journal.peek_account(message.from);
  message.nonce = sender != nullptr ? sender->nonce : 0;
  message.keep_nonce = false;
  message.created.reset();
}

// A message with the price and gas limit that its sender's state gives it, and the reason if it cannot start.
struct CheckedMessage {
  vm::Message message;
  std::optional<Code> rejection;
};

CheckedMessage check_message(Workspace& workspace, const GroupConfig& config, const Transaction& tx,
                             const PaymentCheck& payment, PathMessage& path) {
  CheckedMessage checked{message_for(config, tx), std::nullopt};
  vm::Message& message = checked.message;
  if (payment.runs_nothing()) payment.disarm(message);
  else if (tx.to && !tx.path.empty()) path.prepare_call(config, tx.path, workspace.journal, message);
  else if (!tx.to && config.features.has(Feature::wasm)) path.prepare_deployment(config.suite, tx, message);
  if (message.keep_nonce && !message.to && message.path.empty() && config.features.has(Feature::fisco2_addresses))
    deploy_at_nonce(workspace.journal, message);
  const bool is_claim = is_seat_claim(config, tx);
  if (!is_claim && config.features.has(Feature::execution_v2) && config.features.has(Feature::governance))
    checked.rejection =
        precompiled::sender_rejection(tx.sender, {workspace.block.number, workspace.block.time_s}, workspace.journal);
  if (checked.rejection || config.gas_price.is_zero()) return checked;
  if (is_claim || precompiled::is_fee_exempt(config, tx, workspace.journal)) {
    message.gas_price = {};
    return checked;
  }
  checked.rejection = price_rejection(config, message.gas_price);
  if (const auto* sender = tx.gas_limit == 0 ? workspace.journal.peek_account(tx.sender) : nullptr)
    message.gas_limit = affordable_gas_limit(config, tx, sender->balance);
  return checked;
}

Code rejection_code(vm::Reason reason) {
  switch (reason) {
    case vm::Reason::nonce_too_low:
      return Code::nonce_used;
    case vm::Reason::nonce_too_high:
      return Code::nonce_too_high;
    case vm::Reason::cannot_pay:
      return Code::insufficient_funds;
    case vm::Reason::intrinsic_gas:
      return Code::intrinsic_gas_too_low;
    case vm::Reason::sender_has_code:
      return Code::sender_is_contract;
    case vm::Reason::init_code_too_long:
      return Code::init_code_too_long;
    case vm::Reason::gas_limit_too_high:
      return Code::gas_limit_too_high;
    default:
      return Code::malformed;
  }
}

Receipt skipped_receipt(Code reason) {
  return {.status = number_of(reason), .message = std::string(refusal_sentence(reason))};
}

}  // namespace

Workspace::Workspace(const BlockContext& context, const state::StateReader& parent)
    : block(block_info(context)),
      contracts(contracts_of(*context.config)),
      journal(context.config->suite, parent, code_cache()),
      evm(block, journal, contracts) {}

Address fee_recipient(const BlockContext& context) { return block_info(context).beneficiary; }

void put_instead(const GroupConfig& config, const port::BlockOverride& instead, vm::BlockInfo& block) {
  constexpr std::uint64_t kMost = std::numeric_limits<std::uint64_t>::max();
  if (instead.number) block.number = *instead.number;
  if (instead.timestamp_s) {
    const std::uint64_t unit = contracts_read_ms(config) ? 1000 : 1;
    block.timestamp = *instead.timestamp_s > kMost / unit ? kMost : *instead.timestamp_s * unit;
    block.time_s =
        static_cast<std::int64_t>(std::min<std::uint64_t>(*instead.timestamp_s, precompiled::Deadline::kTimeMax));
  }
  if (instead.gas_limit) block.gas_limit = *instead.gas_limit;
  if (instead.base_fee) block.base_fee = *instead.base_fee;
  if (instead.beneficiary) block.beneficiary = *instead.beneficiary;
  if (instead.prevrandao) block.prevrandao = *instead.prevrandao;
  block.blob_base_fee = instead.blob_base_fee;
}

void refuse_unread(vm::Evm& evm, const GroupConfig& config, const vm::Message& message, vm::Outcome& outcome) {
  const bool may_be_unread = outcome.ending == vm::Ending::success && message.to && !message.input.empty();
  if (!may_be_unread || !config.features.has(Feature::call_address_error)) return;
  // These groups reject such a call before it runs, because a contract may remove its own code.
  if (config.features.has(Feature::fisco2_rules)) return;
  const auto* called = evm.route_of(*message.to) == vm::Route::evm ? evm.journal().peek_account(*message.to) : nullptr;
  if (called == nullptr || called->is_precompile || !called->code_hash.is_zero()) return;
  CHECK(evm.journal().transfer(*message.to, message.from, message.value) ==
        state::TransferResult::done);  // it has just come
  outcome.ending = vm::Ending::reverted;
  outcome.reason = vm::Reason::unread;
  outcome.output = abi::error("Call address error.");
}

std::int32_t status_of(const vm::Evm& evm, const std::optional<Address>& to, const vm::Outcome& outcome) {
  using enum vm::Reason;
  using Status = TransactionStatus;
  if (outcome.ending == vm::Ending::success) return number_of(Status::none);
  if (outcome.reason == unread) return number_of(Status::call_address_error);
  if (outcome.reason == refused) return outcome.refusal;
  // On FISCO BCOS the committee's contracts are code, and revert as code does.
  const bool is_native = to && evm.route_of(*to) == vm::Route::native && !is_committee_contract(*to);
  if (outcome.ending == vm::Ending::reverted)
    return number_of(is_native ? Status::precompiled_error : Status::revert_instruction);
  switch (outcome.reason) {
    case out_of_gas:
    case intrinsic_gas: return number_of(Status::out_of_gas);
    case bad_instruction:
    case static_violation: return number_of(Status::bad_instruction);
    case bad_jump: return number_of(Status::bad_jump_destination);
    case stack_underflow: return number_of(Status::stack_underflow);
    case stack_overflow:
    case call_too_deep: return number_of(Status::out_of_stack);
    case address_in_use: return number_of(Status::contract_address_already_used);
    case precompile_failed: return number_of(Status::precompiled_error);
    case wasm_invalid:
      return number_of(Status::wasm_validation_failure);
    case wasm_unreachable:
      return number_of(Status::wasm_unreachable_instruction);
    case wasm_trap:
      return number_of(Status::wasm_trap);
    case no_funds:
    case cannot_pay: return number_of(Status::not_enough_cash);
    case gas_limit_too_high: return number_of(Status::out_of_gas_limit);
    case nonce_too_low:
    case nonce_too_high: return number_of(Code::nonce_used);
    case sender_has_code: return number_of(Code::sender_is_contract);
    case init_code_too_long: return number_of(Code::init_code_too_long);
    default: return number_of(Status::unknown);
  }
}

std::string message_of(const vm::Outcome& outcome) {
  if (outcome.ending != vm::Ending::reverted) return outcome.text;
  auto why = abi::error_text(outcome.output);
  // A built-in contract that reverts with a code explains it in a remark.
  if (!why && outcome.reason == vm::Reason::none && !outcome.text.empty()) why = outcome.text;
  if (!why && outcome.reason == vm::Reason::refused) why = status_name(outcome.refusal);
  return why ? fmt::format("reverted: {}", *why) : "reverted";
}

Result<Receipt> run_transaction(Workspace& workspace, const GroupConfig& config, const Transaction& tx) {
  Receipt receipt{.version = tx.kind == TransactionKind::native ? tx.type : 1};
  PathMessage path;
  const PaymentCheck payment = TRY(PaymentCheck::begin(config, tx, workspace.block, workspace.journal));
  const auto [message, rejection] = check_message(workspace, config, tx, payment, path);
  if (const auto& error = workspace.journal.error()) return std::unexpected(*error);
  const U256& gas_price = message.gas_price;
  const bool skips_invalid = config.features.has(Feature::execution_v2);
  if (rejection && skips_invalid) return skipped_receipt(*rejection);
  if (rejection) {
    receipt.status = number_of(TransactionStatus::not_enough_cash);
    receipt.message = fmt::format("gas price too low: the transaction offers {} wei, but the group requires {}",
                                  gas_price.to_decimal(), config.gas_price.to_decimal());
    return receipt;
  }
  auto ended = workspace.evm.transact(message);
  if (!ended) return pass(ended);
  vm::Outcome& outcome = *ended;
  if (outcome.ending == vm::Ending::rejected && skips_invalid) return skipped_receipt(rejection_code(outcome.reason));
  if (tx.kind == TransactionKind::native) refuse_unread(workspace.evm, config, message, outcome);
  if (tx.kind == TransactionKind::native && !message.keep_nonce && outcome.reason == vm::Reason::refused)
    workspace.journal.set_nonce(tx.sender, message.nonce);  // 2.x does not count a deployment that it denies.
  receipt.status = status_of(workspace.evm, message.to, outcome);
  receipt.gas_used = outcome.gas_used;
  receipt.effective_gas_price = gas_price;
  receipt.message = message_of(outcome);
  if (outcome.reason == vm::Reason::address_in_use && !tx.to && !tx.path.empty())
    receipt.message = fmt::format("the path {} is in use or is not in a directory; choose another path", message.path);
  receipt.logs = workspace.journal.take_logs();
  if (outcome.ending == vm::Ending::success && outcome.created) {
    receipt.contract_address = outcome.created;   // the output of a creation is the code, which is in the state
    TRY(store_abi(config, workspace.journal, tx, *outcome.created));
  } else {
    receipt.output = std::move(outcome.output);
  }
  TRY(payment.finish(receipt));
  return receipt;
}

std::optional<Code> skip_reason(const GroupConfig& config, const Receipt& receipt) {
  const bool is_admission_code = receipt.status >= number_of(Code::nonce_used);
  if (!is_admission_code || !config.features.has(Feature::execution_v2)) return std::nullopt;
  return static_cast<Code>(receipt.status);
}

Result<Receipt> run_told(Workspace& workspace, const GroupConfig& config, const Transaction& tx, vm::Tracer* tracer) {
  workspace.evm.trace(tracer);
  PathMessage path;
  if (tracer) {
    const PaymentCheck payment = TRY(PaymentCheck::begin(config, tx, workspace.block, workspace.journal));
    tracer->begin(check_message(workspace, config, tx, payment, path).message, workspace.block, workspace.journal);
  }
  auto receipt = run_transaction(workspace, config, tx);
  if (receipt && tracer) tracer->end(receipt->gas_used, receipt->message);
  return receipt;
}

}  // namespace hanse::executor
