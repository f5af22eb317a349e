// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "computing/tracing/tracers.hpp"
#include "computing/vm/evm_fixture.hpp"
#include "protocol/created_address.hpp"

namespace hanse::tracing {
namespace {

using Json = nlohmann::json;
using vm::Assembly;
using enum vm::Op;

const Address kContract = vm::address(1), kOther = vm::address(2);

struct ScriptTracer : testing::Test, vm::EvmFixture {
  RunPlace place;
  std::string failed;  // why the last trace did

  void run_told(const vm::Message& call, vm::Tracer& tracer) {
    journal->begin_transaction();
    evm->trace(&tracer);
    tracer.begin(call, block, *journal);
    if (const auto ended = evm->transact(call)) tracer.end(ended->gas_used, ended->text);
    journal->end_transaction(false);
  }
  Json trace(const port::TraceOptions& options, const vm::Message& call) {
    begin();
    journal->end_transaction(false);
    JsonWriter json;
    TraceBudget budget(1 << 20, [] { return false; });
    const auto tracer = make_tracer(options, {json, budget, place});
    run_told(call, *tracer->rehearsal());
    run_told(call, *tracer);
    failed = budget.spent() ? budget.spent()->text : "";
    return failed.empty() ? Json::parse(json.take()) : Json();
  }
  Json trace(std::string script, BytesView input = {}) {
    return trace({.tracer = port::TracerKind::javascript, .script = std::move(script)}, message(kContract, input, 7));
  }
  // What `expression` is at each step, or wherever `where` holds.
  Json at_steps(const std::string& expression, const std::string& where = "true") {
    return trace("{ seen: [], step(log, db) { if (" + where + ") this.seen.push(" + expression +
                 ") }, fault() {}, result() { return this.seen } }");
  }
  Json at_end(const std::string& expression) {
    return trace("{ fault() {}, result(ctx, db) { return " + expression + " } }");
  }
};

TEST_F(ScriptTracer, CountsOpcodes) {
  put(kContract, Assembly().push(1).push(2).op({ADD, POP}));
  EXPECT_EQ(trace("{ count: 0, step() { this.count++ }, fault() {}, result() { return this.count } }"), 5);
  EXPECT_EQ(
      trace("{ hist: {}, step: function(log) { var op = log.op.toString(); this.hist[op] = (this.hist[op] || 0) + 1 }, "
            "fault: function(log) {}, result: function(ctx) { return this.hist } } // as in geth's documentation"),
      Json({{"PUSH1", 2}, {"ADD", 1}, {"POP", 1}, {"STOP", 1}}));
  EXPECT_EQ(at_steps("[log.op.toNumber(), log.op.isPush()]"),
            Json::parse("[[96,true],[96,true],[1,false],[80,false],[0,false]]"));
}

TEST_F(ScriptTracer, SeesEachStepBeforeItsEffectAndWithItsCost) {
  state.put_slot(kContract, 5, 1);
  put(kContract, Assembly().sstore(5, 7).push(0xab).push(0).op({MSTORE}).push(0).op({MLOAD}));
  EXPECT_EQ(
      at_steps("[log.getPC(), log.getGas(), log.getCost(), log.getDepth(), log.getRefund(), log.stack.length()]")[2],
      Json({4, 9'978'994, 5'000, 1, 0, 2}));
  EXPECT_EQ(at_steps("log.getCost()").size(), 9u);
  EXPECT_EQ(at_steps("[toHex(db.getState(log.contract.getAddress(), toWord('0x5'))), log.stack.peek(0).toString(16), "
                     "log.stack.peek(1) + 1]",
                     "log.op == 'SSTORE'"),
            Json({{"0x" + std::string(63, '0') + "1", "5", 8}}));
  EXPECT_EQ(
      at_steps("[log.memory.length(), toHex(log.memory.slice(30, 33)), log.memory.getUint(0)]", "log.op == 'MLOAD'"),
      Json({{32, "0x00ab00", "171"}}));
  EXPECT_EQ(at_end("toHex(db.getState(ctx.to, toWord('5')))"), "0x" + std::string(63, '0') + "7");
}

TEST_F(ScriptTracer, FollowsCalls) {
  put(kOther, Assembly().push(9).return_top());
  put(kContract,
      Assembly().call(kOther, 3, 4).push(0).push(0).push(0).push(0).push(BytesView(kOther)).op({GAS, STATICCALL}));
  state.put(kContract, {.balance = U256(5), .nonce = 1, .code_hash = state.account(kContract).code_hash});
  const Json tree = trace(
      "{ stack: [{ calls: [] }], fault() {},"
      "  enter(frame) { this.stack.push({ type: frame.getType(), from: toHex(frame.getFrom()), to: "
      "toHex(frame.getTo()),"
      "    input: toHex(frame.getInput()), value: frame.getValue(), gas: frame.getGas() > 1000, calls: [] }) },"
      "  exit(result) { const call = this.stack.pop(); call.used = result.getGasUsed(); call.output = "
      "toHex(result.getOutput());"
      "    call.error = result.getError(); this.stack.at(-1).calls.push(call) },"
      "  result(ctx) { return this.stack[0].calls } }");
  ASSERT_EQ(tree.size(), 2u) << failed;
  const std::string nine = "0x" + std::string(63, '0') + "9";
  EXPECT_EQ(tree[0], Json({{"type", "CALL"},
                           {"from", to_hex0x(kContract)},
                           {"to", to_hex0x(kOther)},
                           {"input", "0x00000000"},
                           {"value", "3"},
                           {"gas", true},
                           {"calls", Json::array()},
                           {"used", 16},
                           {"output", nine}}));
  EXPECT_EQ(tree[1]["type"], "STATICCALL");
  EXPECT_FALSE(tree[1].contains("value"));
}

TEST_F(ScriptTracer, KnowsWhoseCodeRuns) {
  put(kOther, Assembly().op({CALLVALUE}));
  put(kContract, Assembly().push(0).push(0).push(2).push(0).push(BytesView(kOther)).op({GAS, DELEGATECALL}));
  const Json seen = at_steps(
      "[log.getDepth(), toHex(log.contract.getCaller()), toHex(log.contract.getAddress()), log.contract.getValue(), "
      "toHex(log.contract.getInput())]",
      "log.op == 'CALLVALUE' || log.getPC() == 0 && log.getDepth() == 1");
  EXPECT_EQ(seen, Json({{1, to_hex0x(sender), to_hex0x(kContract), "7", "0x"},
                        {2, to_hex0x(sender), to_hex0x(kContract), "7", "0x0000"}}))
      << failed;
}

TEST_F(ScriptTracer, ToldOfTheWholeRunAtTheEnd) {
  place = {.block = Hash{{1}}, .transaction = Hash{{2}}, .number = 100, .index = 3};
  put(kContract, Assembly().push(9).return_top());
  const Json ctx = trace(
      "{ fault() {}, result(ctx) { for (const [key, value] of Object.entries(ctx)) if (value instanceof "
      "Uint8Array) ctx[key] = toHex(value); return ctx } }",
      Bytes{1, 2});
  EXPECT_EQ(ctx["type"], "CALL");
  EXPECT_EQ(ctx["from"], to_hex0x(sender));
  EXPECT_EQ(ctx["to"], to_hex0x(kContract));
  EXPECT_EQ(ctx["input"], "0x0102");
  EXPECT_EQ(ctx["output"], "0x" + std::string(63, '0') + "9");
  EXPECT_EQ(ctx["gas"], 10'000'000);
  EXPECT_GT(ctx["gasUsed"], 21'000);
  EXPECT_EQ(ctx["value"], "7");
  EXPECT_EQ(ctx["gasPrice"], "0");
  EXPECT_EQ(ctx["block"], 100);
  EXPECT_EQ(ctx["blockHash"], to_hex0x(*place.block));
  EXPECT_EQ(ctx["txHash"], to_hex0x(*place.transaction));
  EXPECT_EQ(ctx["txIndex"], 3);
  EXPECT_FALSE(ctx.contains("error"));

  put(kContract, Assembly().revert());
  EXPECT_EQ(at_end("ctx.error"), "execution reverted");
  const port::TraceOptions options{.tracer = port::TracerKind::javascript,
                                   .script =
                                       "{ fault() {}, result(ctx, db) { return [ctx.type, toHex(ctx.to), "
                                       "toHex(db.getCode(ctx.to)), db.exists(ctx.to)] } }"};
  const Bytes code = vm::deployment_of(Bytes{0x60, 0x01});
  EXPECT_EQ(trace(options, message(std::nullopt, code)),
            Json({"CREATE", to_hex0x(created_address(suite, sender, 0)), "0x6001", true}));
}

TEST_F(ScriptTracer, LearnsOfFailures) {
  const std::string script =
      "{ seen: [], step(log) { if (log.getError()) this.seen.push(['step', log.op.toString(), log.getError()]) },"
      "  fault(log) { this.seen.push(['fault', log.op.toString(), log.getError()]) }, result() { return this.seen } }";
  const auto seen_with = [&](const Assembly& code) {
    put(kContract, code);
    return trace(script);
  };
  EXPECT_EQ(seen_with(Assembly().revert()), Json({{"fault", "REVERT", "execution reverted"}}));
  EXPECT_EQ(seen_with(Assembly().push(0).op({JUMP})), Json({{"fault", "JUMP", "invalid jump destination"}}));
  EXPECT_EQ(seen_with(Assembly().op({ADD})), Json({{"step", "ADD", "stack underflow"}}));
  EXPECT_EQ(seen_with(Assembly().push(1)), Json::array());
}

TEST_F(ScriptTracer, HasTheFunctionsOfGeth) {
  EXPECT_EQ(
      at_end("[toHex([1, 255]), toHex(toAddress('0x1')), toHex(toWord('ffaa')), toHex(slice([1, 2, 3, 4], 1, 3))]"),
      Json({"0x01ff", "0x" + std::string(39, '0') + "1", "0x" + std::string(60, '0') + "ffaa", "0x0203"}))
      << failed;
  EXPECT_EQ(at_end("toWord('0xffaa')")["31"], 0xaa);
  const Hash salt = U256(9).to_be();
  EXPECT_EQ(at_end("[toHex(toContract(ctx.to, 5)), toHex(toContract2(ctx.to, '0x9', '0x6001'))]"),
            Json({to_hex0x(created_address(suite, kContract, 5)),
                  to_hex0x(created_address(suite, kContract, salt, Bytes{0x60, 0x01}))}));
  EXPECT_EQ(at_end("[isPrecompiled(toAddress('0x9')), isPrecompiled(ctx.to)]"), Json({true, false}));
  EXPECT_EQ(
      at_end("[db.getBalance(ctx.from), db.getNonce(ctx.from), db.exists(toAddress('0x1234')), ctx.gasPrice + '.']"),
      Json({"999993", 0, false, "0."}));
}

TEST_F(ScriptTracer, BigIntIsThatOfTheLibrary) {
  EXPECT_EQ(
      at_end(
          "[bigInt('ff', 16).add(1), bigInt(7).divide(2), bigInt(-7).mod(4), bigInt(2).pow(100), bigInt('12').eq(12)]"),
      Json({"256", "3", "-3", "1267650600228229401496703205376", true}))
      << failed;
  EXPECT_EQ(
      at_end("[bigInt(5).compare(6), bigInt(5) + 1, bigInt(255).toString(16), bigInt.max(3, 4), bigInt.gcd(12, 18)]"),
      Json({-1, 6, "ff", "4", "6"}));
  EXPECT_EQ(at_end("[bigInt(3).modPow(200, 13), bigInt(3).modInv(11), bigInt(1).shiftLeft(70).bitLength(), "
                   "bigInt.zero.isZero()]"),
            Json({"9", "4", "71", true}));
}

TEST_F(ScriptTracer, WhatIsWrongIsToldAsGethTellsIt) {
  const auto why = [&](const std::string& script) {
    EXPECT_TRUE(trace(script).is_null());
    return failed;
  };
  put(kContract, Assembly().push(1).push(1));
  EXPECT_EQ(why("{ fault() {} }"), "trace object must expose a function result()");
  EXPECT_EQ(why("{ result() {} }"), "trace object must expose a function fault()");
  EXPECT_EQ(why("{ result() {}, fault() {}, enter() {} }"),
            "trace object must expose either both or none of enter() and exit()");
  EXPECT_TRUE(why("{ result( }").starts_with("SyntaxError: ")) << failed;
  EXPECT_TRUE(why("{ step(log) { log.nothing.at() }, fault() {}, result() {} }").starts_with("TypeError: ")) << failed;
  EXPECT_TRUE(failed.ends_with("    in server-side tracer function 'step'")) << failed;
  EXPECT_EQ(why("{ step(log) { log.stack.peek(-1) }, fault() {}, result() {} }"),
            "tracer accessed out of bound stack: size 0, index -1 at step (<input>:1:25)    in server-side tracer "
            "function 'step'");
  EXPECT_TRUE(why("{ step(log) { log.memory.slice(-1, -2) }, fault() {}, result() {} }")
                  .starts_with("tracer accessed out of bound memory: offset -1, end -2"));
  EXPECT_TRUE(why("{ step(log) { log.memory.slice(5, 1025 * 1024) }, fault() {}, result() {} }")
                  .starts_with("reached limit for padding memory slice: 1049600"));
  EXPECT_TRUE(why("{ fault() {}, result() { return toHex(5) } }").starts_with("invalid buffer type"));
  EXPECT_TRUE(why("{ fault() {}, result() { throw 'a word' } }").starts_with("a word    in server"));
}

TEST_F(ScriptTracer, IsSetUpWithItsConfiguration) {
  port::TraceOptions options{
      .tracer = port::TracerKind::javascript,
      .script = "{ setup(config) { this.config = config }, fault() {}, result() { return this.config } }"};
  EXPECT_EQ(trace(options, message(kContract)), "{}");
  options.script_config = R"({"foo":"bar"})";
  EXPECT_EQ(trace(options, message(kContract)), options.script_config);
}

TEST_F(ScriptTracer, RunsBesideOthers) {
  put(kContract, Assembly().push(1));
  const std::string script = "{ n: 0, step(log) { this.n += log.getCost() }, fault() {}, result() { return this.n } }";
  const port::TraceOptions own{.tracer = port::TracerKind::javascript, .script = script},
      calls{.tracer = port::TracerKind::calls};
  const Json both =
      trace({.tracer = port::TracerKind::several, .tracers = {{"callTracer", calls}, {"\"" + script, own}}},
            message(kContract));
  EXPECT_EQ(both["callTracer"]["type"], "CALL") << failed;
  EXPECT_EQ(both["\"" + script], 3);
}

TEST_F(ScriptTracer, WhatItChangesAboutTheLanguageIsItsOwnAffair) {
  EXPECT_EQ(trace("{ fault() {}, result() { JSON.stringify = JSON.parse = () => '}'; Object.prototype.toJSON = 5; "
                  "return [1] } }"),
            Json({1}));
  EXPECT_EQ(at_end("undefined"), nullptr);
}

}  // namespace
}  // namespace hanse::tracing
