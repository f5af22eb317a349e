// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules that calls, estimates and simulations share: what an unsigned call pays, how much gas its sender can
// afford, and how a failure is worded. The wording is geth's, because client libraries recognise errors by their text.
#pragma once

#include "computing/executor/calls/call.hpp"
#include "computing/executor/path_message.hpp"
#include "computing/executor/run_transaction.hpp"

namespace hanse::executor {

constexpr std::uint64_t kTransferGas = 21'000;  // the least that any transaction uses

// Applies the overrides to the workspace. Errors: execution_failed if a moved account is not a precompile.
Result<void> override_contracts(const GroupConfig& config, std::span<const CodeOverride> overrides,
                                Workspace& workspace);

// A call against the current state of a workspace. The constructor's arguments must outlive it.
class PreparedCall {
 public:
  PreparedCall(Workspace& workspace, const GroupConfig& config, const CallRequest& request);

  // The caller may adjust the message before run().
  vm::Message& message() { return message_; }
  // Whether a transaction with these fees would be rejected for the group's gas price.
  bool is_underpriced() const { return message_.gas_price < price_min_; }
  // Returns the most gas, up to `limit`, that the sender can pay for in addition to the value.
  std::uint64_t affordable_gas(std::uint64_t limit) const;
  // Gas is paid in advance, so a high limit can take coins that a delegated account (EIP-7702) spends in the call.
  // Returns Ethereum's lower cap if such a call succeeds with it, otherwise `limit`. Call it between journal
  // transactions.
  Result<std::uint64_t> choose_limit(std::uint64_t limit);
  // Runs within a journal transaction that the caller begins and ends.
  Result<vm::Outcome> run(std::uint64_t gas_limit, vm::Tracer* tracer = nullptr);
  // Runs with the affordable part of `limit`. If that is below the intrinsic gas, the failure is one of funds.
  Result<vm::Outcome> run_affordable(std::uint64_t limit, vm::Tracer* tracer = nullptr);

 private:
  std::optional<U256> cost_of(std::uint64_t gas) const;  // none: it overflows
  bool can_pay(std::uint64_t gas) const;
  vm::Outcome insufficient_funds(std::uint64_t gas) const;
  std::string describe_rejection(const vm::Outcome& outcome) const;

  Workspace& workspace_;
  const GroupConfig& config_;
  const bool is_native_;
  PathMessage path_;
  vm::Message message_;
  U256 price_min_;
  U256 fee_cap_;  // zero if the call pays nothing
  U256 balance_;
  std::uint64_t account_nonce_ = 0;
};

}  // namespace hanse::executor
