// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/prepared_call.hpp"

#include <gtest/gtest.h>

#include "computing/executor/calls/simulate.hpp"
#include "computing/executor/calls/trace.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/vm/assembler.hpp"

namespace hanse::executor {
namespace {

struct PricedCalls : testing::Test, Chain {
  PricedCalls() {
    config.gas_price = 10;
    set_balance(1'000'000);
    set_code(vm::Assembly().sstore(1, 5));
  }
  void set_balance(std::uint64_t balance) { state.put(request.from, {.balance = balance}); }
  void set_code(const vm::Assembly& code) { state.put_code(config.suite, contract, code.bytes); }
  CallResult run() const { return call(context(), request, state).value(); }
  Result<std::uint64_t> estimate() const { return estimate_gas(context(), request, state); }
  std::string estimate_failure() const {
    const auto gas = estimate();
    return gas ? "" : gas.error().text;
  }
  port::Simulate::Call simulated_call(std::uint64_t price) const {
    return {.call = {.from = request.from, .to = contract, .gas_price = price}, .tip = price};
  }
  port::Simulate::Reply run(const port::Simulate& simulation) {
    return simulate(context(), state, simulation, budget).value();
  }

  const Address contract = address(2);
  CallRequest request{.from = address(1), .to = contract, .gas_price = 10};
  tracing::TraceBudget budget{1U << 20, [] { return false; }};
};

TEST_F(PricedCalls, NeedOnlyTheBalanceThatTheTransactionNeeds) {
  const std::uint64_t gas = estimate().value();
  request.value = 7;
  set_balance((gas * 10) + 7);
  EXPECT_EQ(estimate().value(), gas);
  EXPECT_EQ(run().status, 0);
  set_balance((gas * 10) + 6);
  EXPECT_EQ(estimate_failure(),
            fmt::format("gas required exceeds allowance ({}): insufficient funds for gas * price + value", gas - 1));
}

TEST_F(PricedCalls, ReportInsufficientFundsBelowTheIntrinsicGas) {
  request.input = Bytes(100, 1);
  for (const std::uint64_t balance : {0, 209'999, 210'000}) {
    set_balance(balance);
    EXPECT_TRUE(estimate_failure().starts_with("insufficient funds")) << balance;
    EXPECT_TRUE(run().message.starts_with("insufficient funds")) << balance;
    EXPECT_FALSE(create_access_list(context(), request, state, budget)) << balance;
  }
}

TEST_F(PricedCalls, LeaveASenderWithCodeCoinsToSpend) {
  // SELFBALANCE, PUSH1 5, JUMPI, INVALID, JUMPDEST: fails if the gas took the whole balance.
  state.put_code(config.suite, request.from, Bytes{0x47, 0x60, 0x05, 0x57, 0xfe, 0x5b}, U256(1'000'000'000));
  request.to = request.from;
  EXPECT_EQ(estimate_failure(), "");
  EXPECT_EQ(run().status, 0);
}

TEST_F(PricedCalls, PayTheTipAndMustAffordTheFeeCap) {
  set_code(vm::Assembly().raw(Bytes{0x3a}).return_top());  // GASPRICE
  request.gas_price = 20;
  request.tip = 11;
  request.gas_limit = 50'000;
  EXPECT_EQ(U256::from_be(run().output), U256(11));
  request.gas_limit = 50'001;
  EXPECT_TRUE(run().message.ends_with("have 1000000 want 1000020"));
}

TEST_F(PricedCalls, AreFreeWithoutFeesAndOnAChainWithoutAPrice) {
  set_balance(0);
  request.gas_price = 0;
  EXPECT_TRUE(estimate());
  request.gas_price = 10;
  config.gas_price = 0;
  EXPECT_TRUE(estimate());
}

TEST_F(PricedCalls, FailInTheWordingOfGeth) {
  const std::pair<Bytes, std::string_view> cases[] = {
      {{0xfe}, "invalid opcode: INVALID"},
      {{0x0c}, "invalid opcode: opcode 0xc not defined"},
      {{0x5f, 0x56}, "invalid jump destination"},
      {{0x5b, 0x5f, 0x56}, "out of gas"},
  };
  for (const auto& [code, message] : cases) {
    set_code(vm::Assembly().raw(code));
    EXPECT_EQ(run().message, message);
  }
  request.gas_limit = 100;
  EXPECT_TRUE(run().message.starts_with("intrinsic gas too low"));
}

TEST_F(PricedCalls, SeeEachBlockOverride) {
  request.gas_price = 0;
  request.block = {.gas_limit = 90'000, .base_fee = 70, .blob_base_fee = 8};
  for (const auto& [opcode, value] : {std::pair<std::uint8_t, std::uint64_t>{0x45, 90'000}, {0x48, 70}, {0x4a, 8}}) {
    set_code(vm::Assembly().raw(Bytes{opcode}).return_top());
    EXPECT_EQ(U256::from_be(run().output), U256(value));
    const auto simulated = run({.blocks = {{request.block, {}, {simulated_call(0)}}}});
    EXPECT_EQ(U256::from_be(simulated.blocks.at(0).receipts.at(0).output), U256(value));
  }
  request.gas_price = 10;
  EXPECT_TRUE(run().message.starts_with("max fee per gas less than block base fee"));
}

TEST_F(PricedCalls, KeepTheAccessListOfTheClient) {
  request.access_list = {{address(3), {Hash{{1}}}}};
  EXPECT_EQ(create_access_list(context(), request, state, budget).value().list.size(), 2U);
}

TEST_F(PricedCalls, PayInASimulation) {
  const auto paid = simulated_call(10);
  for (const bool validates : {false, true}) {
    const auto reply = run({.blocks = {{{}, {}, {paid}}}, .validates = validates});
    EXPECT_EQ(reply.blocks.at(0).receipts.at(0).effective_gas_price, U256(10));
    EXPECT_EQ(run({.blocks = {{{}, {}, std::vector(5, paid)}}, .validates = validates}).refused, -38014);
  }
  EXPECT_EQ(run({.blocks = {{{}, {}, {simulated_call(9)}}}, .validates = true}).refused, -38012);
}

TEST_F(PricedCalls, ReportTheirGasBeforeRefundsInASimulation) {
  set_code(vm::Assembly().sstore(1, 0));
  state.put_slot(contract, 1, 1);
  const auto block = run({.blocks = {{{}, {}, {simulated_call(0)}}}}).blocks.at(0);
  EXPECT_EQ(block.peak_gas.at(0), block.receipts.at(0).gas_used + 4'800);
}

}  // namespace
}  // namespace hanse::executor
