// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls that leave the EVM: native contracts, and what a revert undoes of them.
#include "computing/vm/evm_fixture.hpp"

namespace hanse::vm {
namespace {

const Address kCaller = address(1), kMiddle = address(2), kNative = address(0x1000), kOtherNative = address(0x1001);

struct CallsOutTest : testing::Test, EvmFixture {};

TEST_F(CallsOutTest, AFailedAnswerTakesTheGasOfTheCall) {
  Answer answer{.status = Answered::failed};
  natives[kNative] = [&](const Callee& callee, Evm&) {
    EXPECT_EQ(callee.gas, 50'000u);
    return answer;
  };
  put(kCaller, Assembly().push(0).push(0).push(0).push(0).push(0).push(BytesView(kNative)).push(50'000).op({CALL}));
  const Outcome failed = run(message(kCaller));
  answer = {.status = Answered::reverted, .gas_used = 1'000};
  EXPECT_EQ(failed.gas_used - run(message(kCaller)).gas_used, 49'000u);
}

TEST_F(CallsOutTest, AnAnswerThatUsedMoreGasThanItHadIsAFailure) {
  natives[kNative] = [](const Callee&, Evm&) { return Answer{.gas_used = 1'000'000'000'000}; };
  put(kCaller, Assembly().call(kNative).op({ISZERO}).push(1).op({SSTORE}));
  EXPECT_EQ(run(message(kCaller)).ending, Ending::success);
  EXPECT_EQ(slot(kCaller, 1), U256(1));
}

TEST_F(CallsOutTest, ATableWriteIsKeptWithItsCaller) {
  natives[kNative] = [](const Callee&, Evm& on) { return write_row(on, "written"); };
  put(kCaller, Assembly().call(kNative).push(1).op({SSTORE}).push(0).op({MLOAD}).return_top());
  const Outcome outcome = run(message(kCaller));
  EXPECT_EQ(row(), "written");
  EXPECT_EQ(slot(kCaller, 1), U256(1));
  EXPECT_EQ(U256::from_be(outcome.output), U256(7));
}

TEST_F(CallsOutTest, ATableWriteIsUndoneByARevertingFrame) {
  natives[kNative] = [](const Callee&, Evm& on) { return write_row(on, "written"); };
  put(kMiddle, Assembly().call(kNative).revert());
  put(kCaller, Assembly().call(kMiddle).push(1).op({SSTORE}));
  EXPECT_EQ(run(message(kCaller)).ending, Ending::success);
  EXPECT_EQ(row(), "");
}

TEST_F(CallsOutTest, ANativeContractThatFailsUndoesItsOwnWrites) {
  for (const Answered status : {Answered::reverted, Answered::failed}) {
    natives[kNative] = [status](const Callee&, Evm& on) { return write_row(on, "written", status); };
    put(kCaller, Assembly().call(kNative).push(1).op({SSTORE}));
    EXPECT_EQ(run(message(kCaller)).ending, Ending::success);
    EXPECT_EQ(row(), "");
  }
}

TEST_F(CallsOutTest, NativeToEvmToNativeShareOneJournal) {
  std::string seen;
  bool keeps = true;
  natives[kNative] = [](const Callee&, Evm& on) { return write_row(on, "inner"); };
  natives[kOtherNative] = [&](const Callee& callee, Evm& on) {
    write_row(on, "outer");
    const auto called = on.call({.to = kMiddle, .from = callee.to, .gas = callee.gas / 2, .depth = callee.depth + 1});
    EXPECT_TRUE(called && called->ending == Ending::success);
    seen = row();
    return Answer{.status = keeps ? Answered::ok : Answered::reverted};
  };
  put(kMiddle, Assembly().sstore(1, 1).call(kNative));
  put(kCaller, Assembly().call(kOtherNative).push(1).op({SSTORE}));
  run(message(kCaller));
  EXPECT_EQ(seen, "inner");
  EXPECT_EQ(row(), "inner");
  EXPECT_EQ(slot(kMiddle, 1), U256(1));
  keeps = false;
  run(message(kCaller));
  EXPECT_EQ(seen, "inner");
  EXPECT_EQ(row(), "");
  EXPECT_EQ(slot(kMiddle, 1), U256(0));
}

TEST_F(CallsOutTest, ReEntranceSeesWhatTheOuterFrameWrote) {
  // First entry (no input): slot 1 = 1, call out; second entry (input): slot 2 = slot 1.
  Assembly body = Assembly()
                      .op({CALLDATASIZE})
                      .push(std::uint64_t{0x80})
                      .op({JUMPI})
                      .sstore(1, 1)
                      .call(kMiddle, 0, 32)
                      .push(3)
                      .op({SSTORE, STOP});
  body.bytes.resize(0x80, 0);
  body.op({JUMPDEST}).push(1).op({SLOAD}).push(2).op({SSTORE});
  put(kCaller, body);
  put(kMiddle, Assembly().call(kCaller, 0, 32).push(1).op({SSTORE}));
  run(message(kCaller));
  EXPECT_EQ(slot(kCaller, 2), U256(1));
  EXPECT_EQ(slot(kCaller, 3), U256(1));
  EXPECT_EQ(slot(kMiddle, 1), U256(1));
}

TEST_F(CallsOutTest, ANativeContractMayReEnterItsCaller) {
  natives[kNative] = [](const Callee& callee, Evm& on) {
    const Bytes input(32, 1);
    const auto called = on.call({.to = callee.from, .from = callee.to, .input = input, .gas = callee.gas / 2});
    EXPECT_TRUE(called && called->ending == Ending::success);
    return Answer{};
  };
  Assembly body = Assembly()
                      .op({CALLDATASIZE})
                      .push(std::uint64_t{0x80})
                      .op({JUMPI})
                      .sstore(1, 1)
                      .call(kNative)
                      .push(3)
                      .op({SSTORE, STOP});
  body.bytes.resize(0x80, 0);
  body.op({JUMPDEST}).push(1).op({SLOAD}).push(2).op({SSTORE});
  put(kCaller, body);
  run(message(kCaller));
  EXPECT_EQ(slot(kCaller, 2), U256(1));
  EXPECT_EQ(slot(kCaller, 3), U256(1));
}

TEST_F(CallsOutTest, CallsWithinCallsOfNativeContractsAreBounded) {
  std::uint32_t deepest = 0;
  natives[kNative] = [&](const Callee& callee, Evm& on) {
    deepest = std::max(deepest, callee.depth);
    const auto called = on.call({.to = kMiddle, .from = callee.to, .gas = callee.gas, .depth = callee.depth + 1});
    EXPECT_TRUE(called);
    return Answer{.gas_used = 10};
  };
  put(kMiddle, Assembly().call(kNative).push(1).op({SSTORE}));
  Message tx = message(kMiddle);
  tx.gas_limit = 3'000'000'000;
  EXPECT_EQ(run(tx).ending, Ending::success);
  EXPECT_EQ(deepest, 2 * kRunsMax - 1);
}

TEST_F(CallsOutTest, DelegatingToANativeContractFails) {
  natives[kNative] = [](const Callee&, Evm& on) { return write_row(on, "written"); };
  put(kCaller, Assembly()
                   .push(0)
                   .push(0)
                   .push(0)
                   .push(0)
                   .push(BytesView(kNative))
                   .push(100'000)
                   .op({DELEGATECALL, ISZERO})
                   .push(1)
                   .op({SSTORE}));
  run(message(kCaller));
  EXPECT_EQ(slot(kCaller, 1), U256(1));
  EXPECT_EQ(row(), "");
}

TEST_F(CallsOutTest, ANativeContractKnowsThatACallIsStatic) {
  bool was_static = false;
  natives[kNative] = [&](const Callee& callee, Evm&) {
    was_static = callee.is_static;
    return Answer{};
  };
  put(kCaller, Assembly().push(0).push(0).push(0).push(0).push(BytesView(kNative)).push(100'000).op({STATICCALL}));
  run(message(kCaller));
  EXPECT_TRUE(was_static);
}

TEST_F(CallsOutTest, AReadErrorEndsTheRunWithAnError) {
  put(kMiddle, Assembly().push(1).op({SLOAD}));
  put(kCaller, Assembly().call(kMiddle).push(1).op({SSTORE}));
  begin();
  natives[kNative] = [this](const Callee&, Evm&) {
    state.broken = Error{Code::io, "disk"};
    return Answer{};
  };
  put(kCaller, Assembly().call(kNative).call(kMiddle).push(1).op({SSTORE}));
  const auto ended = evm->transact(message(kCaller));
  ASSERT_FALSE(ended);
  EXPECT_EQ(ended.error().code, Code::io);
  state.broken = std::nullopt;
  natives[kNative] = [](const Callee&, Evm&) { return Answer{}; };
  EXPECT_EQ(run(message(kCaller)).ending, Ending::success);
}

}  // namespace
}  // namespace hanse::vm
