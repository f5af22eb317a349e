// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/tracing/tracers.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <numeric>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "computing/tracing/access_list.hpp"
#include "computing/vm/evm_fixture.hpp"

namespace hanse::tracing {
namespace {

using Json = nlohmann::json;
using port::TracerKind;
using vm::Assembly;
using enum vm::Op;

const Address kContract = vm::address(1), kOther = vm::address(2);

struct TracersTest : testing::Test, vm::EvmFixture {
  std::size_t bytes_max = 1 << 20;
  bool is_late = false;
  RunPlace place;
  std::optional<Error> stopped_by;

  // What the tracer says of one call.
  Json trace(const port::TraceOptions& options, std::optional<Address> to = kContract, BytesView input = {}) {
    begin();
    JsonWriter json;
    TraceBudget budget(bytes_max, [this] { return is_late; });
    const auto tracer = make_tracer(options, {json, budget, place});
    const vm::Message call = message(to, input);
    evm->trace(tracer.get());
    tracer->begin(call, block, *journal);
    const auto ended = evm->transact(call);
    if (ended) tracer->end(ended->gas_used, ended->text);
    stopped_by = budget.spent();
    return ended ? Json::parse(json.take()) : Json();
  }
};

TEST_F(TracersTest, InstructionsShowTheStateBeforeEachAndItsCost) {
  put(kContract, Assembly().sstore(5, 7).push(0).op({MSTORE}).push(5).op({SLOAD}));
  const Json result = trace({.with_memory = true});  // the second MSTORE operand is missing
  const Json& logs = result["structLogs"];
  ASSERT_EQ(logs.size(), 5u);
  EXPECT_EQ(logs[0], Json::parse(R"({"pc":0,"op":"PUSH1","gas":9979000,"gasCost":3,"depth":1,"stack":[]})"));
  const std::string slot = "0x" + std::string(63, '0') + "5", value = "0x" + std::string(63, '0') + "7";
  EXPECT_EQ(logs[2]["op"], "SSTORE");
  EXPECT_EQ(logs[2]["gasCost"], 22'100);
  EXPECT_EQ(logs[2]["stack"], Json::parse(R"(["0x7","0x5"])"));
  EXPECT_EQ(logs[2]["storage"], Json({{slot, value}}));
  EXPECT_EQ(logs[4]["error"], "stack underflow");
  EXPECT_TRUE(result["failed"]);
  EXPECT_EQ(result["gas"], 10'000'000);
  EXPECT_EQ(result["returnValue"], "0x");
}

TEST_F(TracersTest, InstructionsOfACallAreDeeperAndItsGasCounts) {
  put(kOther, Assembly().push(9).return_top());
  put(kContract, Assembly().call(kOther).op({RETURNDATASIZE}).return_word());
  const Json result = trace({.with_stack = false, .with_memory = true, .with_return_data = true});
  const Json& logs = result["structLogs"];
  const auto call = std::ranges::find(logs, "CALL", [](const Json& log) { return log["op"]; });
  ASSERT_NE(call, logs.end());
  const Json &inside = call[1], &after = call[7];
  EXPECT_EQ(inside["depth"], 2);
  EXPECT_EQ((*call)["gasCost"], 2'600 + 3 + inside["gas"].get<int>());  // cold, one word of memory
  EXPECT_EQ(after["op"], "RETURNDATASIZE");
  EXPECT_EQ(after["returnData"], "0x" + std::string(63, '0') + "9");
  EXPECT_EQ(after["memory"], Json({"0x" + std::string(63, '0') + "9"}));
  EXPECT_FALSE(after.contains("stack"));
  EXPECT_EQ(result["returnValue"], "0x" + std::string(63, '0') + "9");
}

TEST_F(TracersTest, ACreationsGasIsNotItsCost) {
  put(kContract, Assembly().push(0).push(0).push(0).op({CREATE}));
  const Json logs = trace({})["structLogs"];
  EXPECT_EQ(logs[3]["op"], "CREATE");
  EXPECT_EQ(logs[3]["gasCost"], 32'000);
}

TEST_F(TracersTest, RefundsAreCountedOverFrames) {
  state.put_slot(kContract, 1, 1);
  state.put_slot(kOther, 1, 1);
  put(kOther, Assembly().sstore(1, 0).push(1));
  put(kContract, Assembly().sstore(1, 0).call(kOther).push(1));
  const Json logs = trace({})["structLogs"];
  EXPECT_FALSE(logs[2].contains("refund"));
  EXPECT_EQ(logs[3]["refund"], 4'800);
  EXPECT_EQ(logs[logs.size() - 1]["refund"], 9'600);
}

TEST_F(TracersTest, InstructionsBeyondTheLimitAreLeftOut) {
  put(kContract, Assembly().push(1).push(1).push(1).push(1));
  const Json result = trace({.size_max = 100});
  EXPECT_EQ(result["structLogs"].size(), 2u);
  EXPECT_FALSE(result["failed"]);
}

TEST_F(TracersTest, AnEndlessRunIsStoppedAtTheFirstLimit) {
  put(kContract, Assembly().op({JUMPDEST}).push(0).op({JUMP}));
  trace({});
  ASSERT_TRUE(stopped_by);
  EXPECT_EQ(stopped_by->code, Code::too_large);
  is_late = true;
  trace({.tracer = TracerKind::prestate});
  ASSERT_TRUE(stopped_by);
  EXPECT_TRUE(stopped_by->text.starts_with("execution timeout")) << stopped_by->text;
  EXPECT_EQ(run(message(vm::address(77))).ending, vm::Ending::success);  // the next one runs as ever
}

TEST_F(TracersTest, CallsNest) {
  const Bytes why = abi::error("no funds");
  Assembly reverting;
  for (std::size_t at = 0; at < why.size(); at += 32) {
    Bytes word = to_bytes(BytesView(why).subspan(at, std::min<std::size_t>(32, why.size() - at)));
    word.resize(32);
    reverting.push(BytesView(word)).push(at).op({MSTORE});
  }
  put(kOther, reverting.push(why.size()).push(0).op({REVERT}));
  put(kContract, Assembly().call(kOther, 0, 4).push(1).push(0).push(0).op({LOG1}).return_word());
  const Bytes input{1, 2, 3, 4};
  const Json top = trace({.tracer = TracerKind::calls, .with_logs = true}, kContract, input);
  EXPECT_EQ(top["type"], "CALL");
  EXPECT_EQ(top["from"], to_hex0x(sender));
  EXPECT_EQ(top["to"], to_hex0x(kContract));
  EXPECT_EQ(top["gas"], "0x989680");
  EXPECT_EQ(top["value"], "0x0");
  EXPECT_EQ(top["input"], "0x01020304");
  EXPECT_EQ(top["logs"][0]["position"], "0x1");
  ASSERT_EQ(top["calls"].size(), 1u);
  const Json& call = top["calls"][0];
  EXPECT_EQ(call["from"], to_hex0x(kContract));
  EXPECT_EQ(call["input"], "0x00000000");
  EXPECT_EQ(call["error"], "execution reverted");
  EXPECT_EQ(call["revertReason"], "no funds");
  EXPECT_EQ(call["output"], to_hex0x(why));
  EXPECT_FALSE(trace({.tracer = TracerKind::calls, .only_top_call = true}).contains("calls"));
}

TEST_F(TracersTest, CallsOfEachKind) {
  put(kOther, Assembly().push(BytesView(vm::address(9))).op({SELFDESTRUCT}));
  put(kContract, Assembly().push(0).push(0).push(0).push(0).push(BytesView(kOther)).op({GAS, DELEGATECALL}));
  const Json delegated = trace({.tracer = TracerKind::calls})["calls"][0];
  EXPECT_EQ(delegated["type"], "DELEGATECALL");
  EXPECT_EQ(delegated["from"], to_hex0x(kContract));
  EXPECT_EQ(delegated["to"], to_hex0x(kOther));
  EXPECT_EQ(delegated["calls"][0]["type"], "SELFDESTRUCT");
  EXPECT_EQ(delegated["calls"][0]["to"], to_hex0x(vm::address(9)));
  put(kContract, Assembly().push(0).push(0).push(0).push(0).push(BytesView(kOther)).op({GAS, STATICCALL}));
  const Json still = trace({.tracer = TracerKind::calls})["calls"][0];
  EXPECT_FALSE(still.contains("value"));
  EXPECT_EQ(still["error"], "write protection");
  EXPECT_EQ(still["gas"], still["gasUsed"]);

  const Json creation = trace({.tracer = TracerKind::calls}, std::nullopt, Assembly().op({INVALID}).bytes);
  EXPECT_EQ(creation["type"], "CREATE");
  EXPECT_FALSE(creation.contains("to"));
  EXPECT_EQ(creation["error"], "invalid opcode: INVALID");
}

TEST_F(TracersTest, PrestateIsWhatTheRunMet) {
  state.put_slot(kContract, 1, 11);
  put(kContract, Assembly().sstore(1, 12).push(2).op({SLOAD}).push(BytesView(kOther)).op({BALANCE}));
  state.put(kOther, {.balance = U256(5)});
  const std::string one = "0x" + std::string(63, '0') + "1", two = "0x" + std::string(63, '0') + "2";
  const auto word = [](const char* last) { return "0x" + std::string(63, '0') + last; };
  const Json met = trace({.tracer = TracerKind::prestate});
  EXPECT_EQ(met.size(), 3u);
  EXPECT_EQ(met[to_hex0x(kOther)], Json({{"balance", "0x5"}}));
  EXPECT_EQ(met[to_hex0x(kContract)]["storage"], Json({{one, word("b")}, {two, word("0")}}));
  EXPECT_EQ(met[to_hex0x(kContract)]["nonce"], 1);

  const Json changed = trace({.tracer = TracerKind::prestate, .as_diff = true});
  EXPECT_EQ(changed["pre"].size(), 1u);
  EXPECT_EQ(changed["pre"][to_hex0x(kContract)]["storage"], Json({{one, word("b")}}));
  EXPECT_EQ(changed["post"], Json({{to_hex0x(kContract), {{"storage", {{one, word("c")}}}}}}));
}

TEST_F(TracersTest, SelectorsAreCountedButNotOfPrecompiledContracts) {
  Address identity;
  identity.bytes[19] = 4;
  put(kContract, Assembly().call(kOther, 0, 36).call(kOther, 0, 36).call(identity, 0, 8));
  EXPECT_EQ(trace({.tracer = TracerKind::selectors}, kContract, Bytes{1, 2, 3, 4}),
            Json::parse(R"({"0x00000000-32":2,"0x01020304-0":1})"));
  EXPECT_EQ(trace({.tracer = TracerKind::nothing}), Json::object());
}

TEST_F(TracersTest, ATracedRunIsTheRun) {
  put(kOther, Assembly().sstore(1, 2).revert());
  put(kContract, Assembly()
                     .sstore(1, 2)
                     .call(kOther, 1)
                     .push(BytesView(kOther))
                     .op({EXTCODESIZE})
                     .push(3)
                     .op({SLOAD, GAS})
                     .return_top());
  const vm::Outcome plain = run(message(kContract));
  const Json instructions = trace({});
  EXPECT_EQ(instructions["gas"], plain.gas_used);
  EXPECT_EQ(instructions["returnValue"], to_hex0x(plain.output));
  EXPECT_EQ(trace({.tracer = TracerKind::calls})["output"], to_hex0x(plain.output));
  trace({.tracer = TracerKind::prestate});
  EXPECT_EQ(slot(kContract, 1), U256(2));
}

// The forms are those of geth's eth/tracers/internal/tracetest/testdata/call_tracer_flat; the gas follows from the
// EVM's rules.
TEST_F(TracersTest, FlatCallsStandSideBySide) {
  Address identity;
  identity.bytes[19] = 4;
  const Address heir = vm::address(9);
  put(kOther, Assembly().call(identity).push(BytesView(heir)).op({SELFDESTRUCT}));
  put(kContract, Assembly().call(identity).call(kOther, 0, 4).push(0).push(0).push(0).op({CREATE}));
  place = {.block = Hash{}, .transaction = Hash{}, .number = 7, .index = 2};
  const Json all = trace({.tracer = TracerKind::flat_calls});
  ASSERT_EQ(all.size(), 4u);
  EXPECT_EQ(all[0]["type"], "call");
  EXPECT_EQ(all[0]["subtraces"], 2);
  EXPECT_EQ(all[0]["traceAddress"], Json::array());
  EXPECT_EQ(all[0]["action"], Json({{"callType", "call"},
                                    {"from", to_hex0x(sender)},
                                    {"gas", "0x989680"},
                                    {"input", "0x"},
                                    {"to", to_hex0x(kContract)},
                                    {"value", "0x0"}}));
  EXPECT_EQ(all[0]["blockNumber"], 7);
  EXPECT_EQ(all[0]["transactionPosition"], 2);
  EXPECT_EQ(all[0]["blockHash"], to_hex0x(Hash{}));
  EXPECT_EQ(all[1]["traceAddress"], Json::array({0}));
  EXPECT_EQ(all[1]["action"]["input"], "0x00000000");
  EXPECT_EQ(all[2]["traceAddress"], Json({0, 0}));
  EXPECT_EQ(all[2]["type"], "suicide");
  EXPECT_EQ(all[2]["action"],
            Json({{"address", to_hex0x(kOther)}, {"balance", "0x0"}, {"refundAddress", to_hex0x(heir)}}));
  EXPECT_FALSE(all[2].contains("result"));
  EXPECT_EQ(all[3]["traceAddress"], Json({1}));
  EXPECT_EQ(all[3]["type"], "create");
  EXPECT_EQ(all[3]["action"]["creationMethod"], "create");
  EXPECT_EQ(all[3]["action"]["init"], "0x");
  EXPECT_EQ(all[3]["result"]["code"], "0x");
  EXPECT_TRUE(all[3]["result"].contains("address"));
  EXPECT_EQ(trace({.tracer = TracerKind::flat_calls, .with_precompiles = true}).size(), 6u);
}

// The words on both sides are those of parityErrorMapping in geth's eth/tracers/native/call_flat.go.
TEST_F(TracersTest, FlatCallsFailInTheWordsOfParityIfAskedTo) {
  const auto error_of = [this](const Assembly& code, bool paritys) {
    put(kContract, code);
    return trace({.tracer = TracerKind::flat_calls, .with_parity_errors = paritys})[0];
  };
  const Json reverted = error_of(Assembly().revert(), false);
  EXPECT_EQ(reverted["error"], "execution reverted");
  EXPECT_EQ(reverted["result"]["output"], "0x");
  EXPECT_EQ(error_of(Assembly().revert(), true)["error"], "Reverted");
  EXPECT_EQ(error_of(Assembly().op({INVALID}), true)["error"], "Bad instruction");
  EXPECT_EQ(error_of(Assembly().push(0).op({JUMP}), true)["error"], "Bad jump destination");
  EXPECT_EQ(error_of(Assembly().op({POP}), true)["error"], "Stack underflow");
  EXPECT_FALSE(error_of(Assembly().op({POP}), true).contains("result"));
}

TEST_F(TracersTest, AFlatCreationThatFailsHasNoAddress) {
  const auto created = [this](const Assembly& init) {
    return trace({.tracer = TracerKind::flat_calls, .with_parity_errors = true}, std::nullopt, init.bytes)[0];
  };
  const Json reverted = created(Assembly().revert());
  EXPECT_EQ(reverted["type"], "create");
  EXPECT_EQ(reverted["error"], "Reverted");
  EXPECT_EQ(reverted["result"]["code"], "0x");
  EXPECT_FALSE(reverted["result"].contains("address"));
  const Json too_long = created(Assembly().push(24'577).push(0).op({RETURN}));
  EXPECT_EQ(too_long["error"], "Out of gas");  // so says Parity of code that is too long
  EXPECT_FALSE(too_long.contains("result"));
}

// The address of a frame names each one above it: those of deep calls together are longer than the frames.
TEST_F(TracersTest, LongAddressesOfFlatCallsCount) {
  put(kContract, Assembly().call(kContract));
  EXPECT_GT(trace({.tracer = TracerKind::flat_calls}).size(), 300u);
  EXPECT_FALSE(stopped_by);
  bytes_max = 250'000;
  trace({.tracer = TracerKind::calls});
  EXPECT_FALSE(stopped_by);
  trace({.tracer = TracerKind::flat_calls});
  ASSERT_TRUE(stopped_by);
  EXPECT_EQ(stopped_by->code, Code::too_large);
}

// Of core/vm/errors.go.
TEST_F(TracersTest, FailuresHaveTheNamesThatGethGivesThem) {
  const auto error_of = [this](std::optional<Address> to, const Assembly& code) {
    if (to) put(*to, code);
    return trace({.tracer = TracerKind::calls}, to, to ? BytesView() : BytesView(code.bytes))["error"];
  };
  EXPECT_EQ(error_of(std::nullopt, Assembly().push(24'577).push(0).op({RETURN})), "max code size exceeded");
  EXPECT_EQ(error_of(std::nullopt,
                     Assembly().push(BytesView(Hash{{0xef}})).push(0).op({MSTORE}).push(1).push(0).op({RETURN})),
            "invalid code: must not begin with 0xef");
  EXPECT_EQ(error_of(kContract, Assembly().push(1).push(0).push(0).op({RETURNDATACOPY})), "return data out of bounds");
}

TEST_F(TracersTest, SeveralTracersAnswerUnderTheirNames) {
  put(kContract, Assembly().push(5).op({SLOAD}).return_top());
  const port::TraceOptions calls{.tracer = TracerKind::calls}, prestate{.tracer = TracerKind::prestate};
  const Json both =
      trace({.tracer = TracerKind::several, .tracers = {{"callTracer", calls}, {"prestateTracer", prestate}}});
  EXPECT_EQ(both, Json({{"callTracer", trace(calls)}, {"prestateTracer", trace(prestate)}}));
  EXPECT_EQ(trace({.tracer = TracerKind::several}), Json::object());

  put(kContract, Assembly().op({JUMPDEST}).push(0).op({JUMP}));
  trace({.tracer = TracerKind::several, .tracers = {{"callTracer", calls}, {"each instruction", {}}}});
  ASSERT_TRUE(stopped_by);  // by one of them
  EXPECT_EQ(stopped_by->code, Code::too_large);
}

// Each value follows from the rules of geth's eth/tracers/native/erc7562.go and the program above it.
TEST_F(TracersTest, ValidationShowsWhatBundlersLookFor) {
  state.put_slot(kContract, 5, 7);
  put(kOther, Assembly().push(1).op({TLOAD}).push(1).push(1).op({TSTORE, GAS, POP}));
  put(kContract, Assembly()
                     .push(5)
                     .op({SLOAD})
                     .sstore(5, 9)
                     .push(5)
                     .op({SLOAD})
                     .push(BytesView(kOther))
                     .op({EXTCODESIZE, ISZERO})
                     .push(BytesView(vm::address(77)))
                     .op({EXTCODEHASH})
                     .push(32)
                     .push(0)
                     .op({KECCAK256})
                     .call(kOther)
                     .push(0)
                     .push(0)
                     .op({LOG1}));
  const auto word = [](const char* last) { return "0x" + std::string(63, '0') + last; };
  const Json top = trace({.tracer = TracerKind::validation});
  EXPECT_EQ(top["type"], "CALL");
  EXPECT_EQ(top["accessedSlots"], Json({{"reads", {{word("5"), {word("7")}}}},
                                        {"writes", {{word("5"), 1}}},
                                        {"transientReads", Json::object()},
                                        {"transientWrites", Json::object()}}));
  EXPECT_EQ(top["extCodeAccessInfo"], Json({to_hex0x(vm::address(77))}));
  EXPECT_EQ(top["contractSize"], Json({{to_hex0x(kOther), {{"contractSize", 10}, {"opcode", 0x3b}}},
                                       {to_hex0x(vm::address(77)), {{"contractSize", 0}, {"opcode", 0x3f}}}}));
  EXPECT_EQ(
      top["usedOpcodes"],
      Json({{"0x0", 1}, {"0x20", 1}, {"0x3b", 1}, {"0x3f", 1}, {"0x54", 2}, {"0x55", 1}, {"0xa1", 1}, {"0xf1", 1}}));
  EXPECT_EQ(top["keccak"], Json({word("0")}));
  EXPECT_EQ(top["outOfGas"], false);
  const Json& inner = top["calls"][0];
  EXPECT_EQ(inner["accessedSlots"]["transientReads"], Json({{word("1"), 1}}));
  EXPECT_EQ(inner["accessedSlots"]["transientWrites"], Json({{word("1"), 1}}));
  EXPECT_EQ(inner["usedOpcodes"], Json({{"0x0", 1}, {"0x5a", 1}, {"0x5c", 1}, {"0x5d", 1}}));
  EXPECT_FALSE(inner.contains("keccak"));

  Bytes ignored(256);
  std::iota(ignored.begin(), ignored.end(), std::uint8_t{0});
  EXPECT_EQ(trace({.tracer = TracerKind::validation, .ignored_opcodes = ignored})["usedOpcodes"], Json::object());
}

TEST_F(TracersTest, ValidationSaysWhichFrameRanOutOfGas) {
  put(kOther, Assembly().op({JUMPDEST}).push(0).op({JUMP}));
  put(kContract, Assembly()
                     .push(0)
                     .push(0)
                     .push(0)
                     .push(0)
                     .push(0)
                     .push(BytesView(kOther))
                     .push(1000)
                     .op({CALL})
                     .push(1)
                     .push(0)
                     .push(0)
                     .op({LOG1}));
  const Json top = trace({.tracer = TracerKind::validation, .with_logs = true});
  EXPECT_EQ(top["outOfGas"], false);
  EXPECT_EQ(top["calls"][0]["outOfGas"], true);
  EXPECT_EQ(top["calls"][0]["error"], "out of gas");
  EXPECT_EQ(top["logs"][0]["index"], "0x0");
  EXPECT_EQ(top["logs"][0]["position"], "0x1");
  EXPECT_FALSE(trace({.tracer = TracerKind::validation}).contains("logs"));
  EXPECT_EQ(trace({.tracer = TracerKind::validation}, kOther)["error"], "out of gas");
  EXPECT_EQ(trace({.tracer = TracerKind::validation}, kOther)["outOfGas"], false);  // geth watches inner frames alone
}

}  // namespace
}  // namespace hanse::tracing
