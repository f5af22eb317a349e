// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Unsigned calls that have no effect on the state, and gas estimates.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "protocol/ports/state_requests.hpp"

namespace hanse::executor {

// A state override that may replace the built-in contract at `address`: it sets code there, or moves a precompile.
struct CodeOverride {
  Address address;
  std::optional<Address> moved_to;
  static void fields(auto& self, auto&& field) { field(1, self.address), field(2, self.moved_to); }
};

struct CallRequest {
  Address from;
  std::optional<Address> to;
  U256 value;
  Bytes input;
  std::uint64_t gas_limit = 0;  // 0: the group's tx_gas_limit, or as much of it as the sender can pay for
  U256 gas_price;               // 0: the call pays nothing
  std::vector<AccessListEntry> access_list;
  port::BlockOverride block;
  bool is_native = false;   // fails as a native transaction does
  std::optional<U256> tip;  // EIP-1559: `gas_price` is then the fee cap
  std::vector<Authorization> authorizations;
  bool as_transaction = false;  // as in an estimate: permissions apply, and `gas_limit` is only an upper bound
  std::vector<CodeOverride> code_overrides;
  std::optional<std::uint64_t> gas_cap;  // a limit of the process that runs the call
  std::string path;                      // as in port::CallContract
  // If set, call() and estimate_gas() fail with Code::refused unless each frame runs one of `allowed_functions`.
  bool is_confined = false;
  std::vector<port::AllowedFunction> allowed_functions;
  static void fields(auto& self, auto&& field) {
    field(1, self.from), field(2, self.to), field(3, self.value), field(4, self.gas_price), field(5, self.input);
    field(6, self.gas_limit), field(7, self.access_list), field(8, self.block), field(9, self.is_native);
    field(10, self.tip), field(11, self.authorizations), field(12, self.as_transaction), field(13, self.code_overrides);
    field(14, self.gas_cap), field(15, self.path);
    field(16, self.is_confined);
    field(17, self.allowed_functions);
  }
};

std::vector<CodeOverride> code_overrides_of(std::span<const port::AccountOverride> overrides);
// The caller still has to apply `call.overrides` to the state, with OverriddenState.
CallRequest call_request(const port::CallContract& call);

struct CallResult {
  std::int32_t status = 0;  // as Receipt::status
  Bytes output;
  std::uint64_t gas_used = 0;
  std::string message;
  bool is_rejected = false;  // the call is invalid, and no code ran
};

// Runs the call on the state after block `context.head.number`, and reports its steps to `tracer` if there is one.
Result<CallResult> call(const BlockContext& context, const CallRequest& request, const state::StateReader& state,
                        vm::Tracer* tracer = nullptr);
// Runs a short call on a thread that must not block. Returns nothing if the call needs more than a little gas, or if
// its result could depend on the gas limit.
std::optional<CallResult> call_briefly(const BlockContext& context, const CallRequest& request,
                                       const state::StateReader& state, vm::Tracer* tracer = nullptr);
// Returns a gas limit with which the call succeeds as a transaction. It is at most 1.5% above the lowest one.
// Errors: execution_reverted, execution_failed.
Result<std::uint64_t> estimate_gas(const BlockContext& context, const CallRequest& request,
                                   const state::StateReader& state);

}  // namespace hanse::executor
