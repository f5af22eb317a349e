// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls between Stylus and EVM contracts. Each test runs for all four pairs, so EVM code is the reference.
#include "computing/vm/null_tracer.hpp"
#include "computing/vm/wasm_fixture.hpp"

namespace hanse::vm {
namespace {

// Writes the same contract as EVM code and as WebAssembly. Keys and values fit in one byte. The WebAssembly memory has
// a key at 0, a value at 32, an address at 64, a size at 96 and returned data from 128.
struct Script {
  Assembly evm;
  std::string wat;

  void set_byte(int offset, int value) {
    wat += fmt::format("(i32.store8 (i32.const {}) (i32.const {}))", offset, value);
  }
  Script& load(std::uint8_t key) {
    evm.push(key).op({SLOAD});
    set_byte(31, key);
    wat += host_call("storage_load_bytes32", {0, 32});
    return *this;
  }
  // Stores the latest value.
  Script& store(std::uint8_t key) {
    evm.push(key).op({SSTORE});
    set_byte(31, key);
    wat += host_call("storage_cache_bytes32", {0, 32});
    return *this;
  }
  Script& increment(std::uint8_t key) {
    load(key);
    evm.push(1).op({ADD});
    wat += "(i32.store8 (i32.const 63) (i32.add (i32.load8_u (i32.const 63)) (i32.const 1)))";
    return store(key);
  }
  Script& stop_if_equal(std::uint8_t value) {
    evm.push(value).op({EQ, ISZERO});
    evm.push(evm.bytes.size() + 4).op({JUMPI, STOP, JUMPDEST});
    wat +=
        fmt::format("(if (i32.eq (i32.load8_u (i32.const 63)) (i32.const {})) (then (return (i32.const 0))))", value);
    return *this;
  }
  // The value is 1 if the call succeeded.
  Script& call(Op opcode, const Address& to, std::uint64_t gas = 1'000'000'000, std::uint8_t coins = 0) {
    evm.push(0).push(0).push(0).push(0);
    if (opcode == CALL) evm.push(coins);
    evm.push(BytesView(to)).push(gas).op({opcode});
    set_byte(63, coins);
    set_byte(64, to.bytes[0]);
    set_byte(83, to.bytes[19]);
    const std::map<Op, std::string_view> prefixes{{CALL, ""}, {STATICCALL, "static_"}, {DELEGATECALL, "delegate_"}};
    wat += fmt::format(R"((i32.store8 (i32.const 63) (i32.eqz
        (call ${}call_contract (i32.const 64) (i32.const 0) (i32.const 0) {} (i64.const {}) (i32.const 96)))))",
                       prefixes.at(opcode), opcode == CALL ? "(i32.const 32)" : "", gas);
    return *this;
  }
  Script& log() {
    evm.push(0).push(0).push(0).op({LOG1});
    wat += host_call("emit_log", {128, 32, 1});
    return *this;
  }
  Script& spin() {
    evm.op({JUMPDEST});
    evm.push(evm.bytes.size() - 1).op({JUMP});
    wat += "(loop (br 0))";
    return *this;
  }
  // Returns or reverts with the latest value.
  Script& end(Op opcode) {
    evm.push(0).op({MSTORE}).push(32).push(0).op({opcode});
    wat += host_call("write_result", {32, 32}) + fmt::format("(return (i32.const {:d}))", opcode == REVERT);
    return *this;
  }
  Script& return_callee_output() {
    evm.op({RETURNDATASIZE}).push(0).push(0).op({RETURNDATACOPY, RETURNDATASIZE}).push(0).op({RETURN});
    wat += fmt::format("(drop {}) (call $write_result (i32.const 128) (i32.load (i32.const 96)))",
                       host_call("read_return_data", {128, 0, 1000}));
    return *this;
  }
};

struct MixedCalls : WasmFixture, testing::WithParamInterface<std::tuple<bool, bool>> {
  const bool outer_is_wasm = std::get<0>(GetParam());
  const bool inner_is_wasm = std::get<1>(GetParam());
  const Bytes one = to_bytes(U256(1).to_be());

  // Also checks that tracing does not change the gas.
  Outcome run_pair(const Script& caller, const Script& callee) {
    state.put_code(suite, outer, outer_is_wasm ? stylus_code(stylus_module(caller.wat)) : caller.evm.bytes);
    state.put_code(suite, inner, inner_is_wasm ? stylus_code(stylus_module(callee.wat)) : callee.evm.bytes);
    NullTracer tracer;
    begin();
    evm->trace(&tracer);
    const Outcome traced = start(message(outer, {}, 9)).value_or(Outcome{});
    Outcome outcome = run(message(outer, {}, 9));
    EXPECT_EQ(traced.gas_used, outcome.gas_used);
    return outcome;
  }
};

TEST_P(MixedCalls, PassValueAndReturnOutput) {
  const Outcome outcome = run_pair(Script().call(CALL, inner, 500'000, 4).store(1).return_callee_output(),
                                   Script().increment(7).log().load(7).end(RETURN));
  EXPECT_EQ(outcome.output, one);
  EXPECT_EQ(slot(outer, 1), U256(1));
  EXPECT_EQ(slot(inner, 7), U256(1));
  EXPECT_EQ(account(inner).balance, U256(4));
  EXPECT_EQ(journal->take_logs().at(0).address, inner);
}

TEST_P(MixedCalls, UndoOnlyTheCalleeThatReverts) {
  const Outcome outcome = run_pair(Script().increment(2).call(CALL, inner, 500'000, 4).store(1).return_callee_output(),
                                   Script().increment(7).log().load(7).end(REVERT));
  EXPECT_EQ(outcome.output, one);
  EXPECT_LT(outcome.gas_used, 200'000u);
  EXPECT_EQ(slot(outer, 1), U256(0));
  EXPECT_EQ(slot(outer, 2), U256(1));
  EXPECT_EQ(slot(inner, 7), U256(0));
  EXPECT_EQ(account(inner).balance, U256(0));
  EXPECT_TRUE(journal->take_logs().empty());
}

TEST_P(MixedCalls, UndoTheCalleeIfTheCallerReverts) {
  const Outcome outcome = run_pair(Script().call(CALL, inner).end(REVERT), Script().increment(7));
  EXPECT_EQ(outcome.ending, Ending::reverted);
  EXPECT_EQ(outcome.output, one);
  EXPECT_EQ(slot(inner, 7), U256(0));
}

TEST_P(MixedCalls, SeeEarlierWritesWhenReentered) {
  run_pair(Script().increment(1).load(1).stop_if_equal(3).call(CALL, inner).load(1).store(2),
           Script().increment(7).call(CALL, outer));
  EXPECT_EQ(slot(outer, 2), U256(3));
  EXPECT_EQ(slot(inner, 7), U256(2));
}

TEST_P(MixedCalls, CannotChangeStateInAStaticCall) {
  const Script caller = Script().call(STATICCALL, inner).end(RETURN);
  EXPECT_EQ(run_pair(caller, Script().load(7)).output, one);
  for (const Script& callee : {Script().increment(7), Script().log(), Script().call(CALL, address(3), 0, 1)})
    EXPECT_EQ(run_pair(caller, callee).output, Bytes(32));
}

TEST_P(MixedCalls, StayStaticInNestedCalls) {
  put(address(3), Assembly().sstore(1, 1));
  const Script callee = Script().call(CALL, address(3)).end(RETURN);
  EXPECT_EQ(run_pair(Script().call(CALL, inner).return_callee_output(), callee).output, one);
  EXPECT_EQ(run_pair(Script().call(STATICCALL, inner).return_callee_output(), callee).output, Bytes(32));
}

TEST_P(MixedCalls, DelegateOnTheCallersStorage) {
  run_pair(Script().call(DELEGATECALL, inner), Script().increment(7));
  EXPECT_EQ(slot(outer, 7), U256(1));
  EXPECT_EQ(slot(inner, 7), U256(0));
}

TEST_P(MixedCalls, LoseOnlyTheGasGivenToAnEndlessCallee) {
  const Outcome outcome = run_pair(Script().call(CALL, inner, 300'000).end(RETURN), Script().increment(7).spin());
  EXPECT_EQ(outcome.reason, Reason::none);
  EXPECT_EQ(outcome.output, Bytes(32));
  EXPECT_GT(outcome.gas_used, 321'000u);
  EXPECT_LT(outcome.gas_used, 360'000u);
  EXPECT_EQ(slot(inner, 7), U256(0));
}

TEST_P(MixedCalls, NestAtMost64WasmFrames) {
  run_pair(Script().increment(1).load(1).stop_if_equal(100).call(CALL, inner), Script().increment(1).call(CALL, outer));
  const int expected[2][2] = {{199, 129}, {128, 64}};
  const int frames = slot(outer, 1).to_be().bytes[31] + slot(inner, 1).to_be().bytes[31];
  EXPECT_EQ(frames, expected[outer_is_wasm][inner_is_wasm]);
}

TEST_P(MixedCalls, StopAtTheEvmDepthLimit) {
  run_pair(Script().call(CALL, inner).end(RETURN), Script());
  const auto output_at = [&](std::uint32_t depth) {
    return visit({.to = outer, .from = sender, .gas = 1'000'000, .depth = depth}).value_or(Outcome{}).output;
  };
  EXPECT_EQ(output_at(1023), one);
  EXPECT_EQ(output_at(1024), Bytes(32));
}

TEST_P(MixedCalls, ShareTheLimitAcrossBuiltInContracts) {
  natives[address(3)] = [&](const Callee& callee, Evm&) {
    const auto outcome = visit({.to = outer, .from = callee.to, .gas = callee.gas, .depth = callee.depth + 1});
    return Answer{.gas_used = outcome.value_or(Outcome{}).gas_used};
  };
  run_pair(Script().increment(1).load(1).stop_if_equal(40).call(CALL, inner), Script().call(CALL, address(3)));
  EXPECT_EQ(slot(outer, 1), U256(outer_is_wasm && inner_is_wasm ? 32 : 40));
}

INSTANTIATE_TEST_SUITE_P(Wasm, MixedCalls, testing::Combine(testing::Bool(), testing::Bool()));

}  // namespace
}  // namespace hanse::vm
