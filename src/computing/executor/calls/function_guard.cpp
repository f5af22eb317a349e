// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/function_guard.hpp"

#include "computing/fisco2/objects.hpp"
#include "computing/vm/wasm.hpp"
#include "protocol/ports/allowed_functions.hpp"
#include "protocol/status.hpp"

namespace hanse::executor {
namespace {

// Returns the address to which an account has delegated its code (EIP-7702).
std::optional<Address> find_delegate(const state::Journal::AccountState* account) {
  constexpr std::uint8_t kPrefix[] = {0xef, 0x01, 0x00};
  if (account == nullptr || !account->code) return std::nullopt;
  const BytesView code = account->code->bytes;
  if (code.size() != sizeof kPrefix + Address::kSize) return std::nullopt;
  if (!std::ranges::equal(code.first(sizeof kPrefix), kPrefix)) return std::nullopt;
  return Address::of(code.last(Address::kSize));
}

}  // namespace

FunctionGuard::FunctionGuard(const CallRequest& request, Workspace& workspace) : request_(request) {
  if (!request.is_confined) return;
  guard_frames(workspace.contracts);
  guard_conversions(workspace.contracts);
}

Result<void> FunctionGuard::check() const {
  if (!is_violated_) return {};
  return fail(Code::refused, "the call creates a contract or reaches a function that this client may not call");
}

void FunctionGuard::guard_frames(vm::Contracts& contracts) {
  contracts.permits = [this, next = std::move(contracts.permits)](const vm::Callee& frame, bool creates, vm::Evm& evm) {
    is_violated_ = is_violated_ || creates || !allows(frame, evm);
    if (is_violated_) return vm::Permission{.refusal = number_of(TransactionStatus::permission_denied)};
    return next ? next(frame, creates, evm) : vm::Permission{};
  };
}

// An input is converted between SCALE and the Solidity ABI before its frame is checked, and a conversion error quotes
// the callee's ABI.
void FunctionGuard::guard_conversions(vm::Contracts& contracts) {
  contracts.wasm = [this, next = std::move(contracts.wasm)](const vm::WasmRequest& request, vm::Evm& evm) {
    const bool converts_input =
        request.operation == vm::WasmOperation::input_to_scale || request.operation == vm::WasmOperation::input_to_abi;
    if (converts_input && !port::lists_contract(request_.allowed_functions, request.contract) &&
        !runs_no_contract(request.contract, evm))
      is_violated_ = true;
    return is_violated_ ? vm::Answer{.status = vm::Answered::reverted} : next(request, evm);
  };
}

// A read error stays in the journal, and fails the call.
bool FunctionGuard::runs_no_contract(const Address& address, vm::Evm& evm) const {
  if (evm.route_of(address) == vm::Route::native) return false;
  const auto* account = evm.journal().peek_account(address);
  return account == nullptr || account->is_precompile || account->code_hash.is_zero();
}

bool FunctionGuard::allows(const vm::Callee& frame, vm::Evm& evm) const {
  if (runs_no_contract(frame.to, evm)) return true;
  // A temporary object of FISCO BCOS 2.x exists only if an allowed frame of this run has created it.
  if (frame.depth > 0 && precompiled::fisco2::object_class_of(frame.to)) return true;
  const bool is_listed = port::allows_call(request_.allowed_functions, frame.to, frame.input);
  const auto delegate = find_delegate(evm.journal().peek_account(frame.to));
  if (!delegate) return is_listed;
  // The delegate's code runs on the account's storage, so both must be allowed.
  return (is_listed || frame.to == request_.from) &&
         port::allows_call(request_.allowed_functions, *delegate, frame.input);
}

}  // namespace hanse::executor
