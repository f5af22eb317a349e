// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "computing/tracing/access_list.hpp"
#include "computing/tracing/tracers.hpp"
#include "computing/vm/wasm_fixture.hpp"

namespace hanse::tracing {
namespace {

struct WasmFrames : vm::WasmFixture {
  using Json = nlohmann::json;
  using Kind = port::TracerKind;

  // Pointers to the constants 5 and 7, the address `inner`, and free memory.
  static constexpr int kFive = 0, kSeven = 32, kInner = 64, kFree = 96;
  const std::string store = vm::host_call("storage_cache_bytes32", {kFive, kSeven});
  const std::string load = vm::host_call("storage_load_bytes32", {kFive, kFree});
  const std::string log = vm::host_call("emit_log", {kFive + 29, 3, 0});
  const std::string copy_code = vm::host_call("account_code", {kInner, 0, 3, kFree}) + "(drop)";
  const std::string call_inner = fmt::format(
      "(drop (call $call_contract (i32.const {}) (i32.const 28) (i32.const 5) (i32.const 256) (i64.const 1000000) "
      "(i32.const {})))",
      kInner, kFree);

  static std::string word(std::uint64_t value) { return to_hex0x(U256(value).to_be()); }

  void put_body(const Address& at, const std::string& body) {
    put_module(at, vm::stylus_module(body, R"((data (i32.const 31) "\05") (data (i32.const 63) "\07\c0")
                                              (data (i32.const 83) "\02"))"));
  }

  // Returns the gas used, or 0 if the tracer stopped the run.
  std::uint64_t run_with(vm::Tracer& tracer, const vm::Message& call) {
    begin();
    evm->trace(&tracer);
    tracer.begin(call, block, *journal);
    const auto ended = evm->transact(call);
    if (!ended) return 0;
    tracer.end(ended->gas_used, ended->text);
    return ended->gas_used;
  }

  // Also checks that tracing does not change the gas used.
  Json trace(const port::TraceOptions& options, const vm::Message& call) {
    const std::uint64_t untraced_gas = run(call).gas_used;
    JsonWriter json;
    TraceBudget budget(1 << 20, [] { return false; });
    const RunPlace place;
    const auto tracer = make_tracer(options, {json, budget, place});
    if (vm::Tracer* rehearsal = tracer->rehearsal()) run_with(*rehearsal, call);
    EXPECT_EQ(run_with(*tracer, call), untraced_gas);
    return Json::parse(json.take());
  }
  Json trace(const port::TraceOptions& options) { return trace(options, message(outer)); }
};

TEST_F(WasmFrames, StructLogsShowHostFunctionsWithTheirOperands) {
  put_body(outer, store + load + log);
  Json logs = trace({.with_memory = true})["structLogs"];
  Json steps;
  for (Json& step : logs) steps.push_back({step["pc"], step["op"], step["stack"]});
  EXPECT_EQ(steps, Json::parse(R"([[0,"SSTORE",["0x7","0x5"]], [0,"SLOAD",["0x5"]], [0,"POP",["0x7"]],
                                   [0,"LOG0",["0x3","0x0"]]])"));
  EXPECT_EQ(logs[0]["gasCost"], 22'100);
  EXPECT_EQ(logs[1]["storage"][word(5)], word(7));
  EXPECT_EQ(logs[3]["memory"], Json::array({"0x000005" + std::string(58, '0')}));
}

TEST_F(WasmFrames, CallsAndLogsNest) {
  put_body(inner, log + vm::host_call("write_result", {kSeven, 32}));
  put_body(outer, call_inner);
  Json call = trace({.tracer = Kind::calls, .with_logs = true})["calls"][0];
  EXPECT_EQ(call["to"], to_hex0x(inner));
  EXPECT_EQ(call["output"], word(7));
  EXPECT_EQ(call["logs"][0]["data"], "0x000005");
  EXPECT_EQ(trace({.tracer = Kind::selectors}), Json::parse(R"({"0x00000005-1":1})"));
  EXPECT_EQ(trace({})["structLogs"][1]["depth"], 2);
}

TEST_F(WasmFrames, StateTracersSeeSlotsAndAccounts) {
  state.put(inner, {.balance = U256(9)});
  state.put_slot(outer, 5, 1);
  put_body(outer, store + vm::host_call("account_balance", {kInner, kFree}));
  Json before = trace({.tracer = Kind::prestate});
  EXPECT_EQ(before[to_hex0x(outer)]["storage"][word(5)], word(1));
  EXPECT_EQ(before[to_hex0x(inner)]["balance"], "0x9");
  EXPECT_EQ(trace({.tracer = Kind::state_diff})[to_hex0x(outer)]["storage"][word(5)]["*"]["to"], word(7));

  TraceBudget budget(1 << 20, [] { return false; });
  AccessListTracer tracer(budget);
  run_with(tracer, message(outer));
  const auto list = tracer.list();
  ASSERT_EQ(list.size(), 2U);
  EXPECT_EQ(list[0].slots, std::vector{U256(5).to_be()});
  EXPECT_EQ(list[1].address, inner);
}

TEST_F(WasmFrames, VmTraceShowsResultsAndInnerFrames) {
  put(inner, vm::Assembly().push(9));
  put_body(outer, store + load + call_inner);
  Json ops = trace({.tracer = Kind::vm_trace})["ops"];
  ASSERT_EQ(ops.size(), 5U);
  EXPECT_EQ(ops[0]["ex"]["store"]["val"], "0x7");
  EXPECT_EQ(ops[1]["ex"]["push"], Json::array({"0x7"}));
  EXPECT_EQ(ops[3]["sub"]["ops"][0]["ex"]["push"], Json::array({"0x9"}));
  EXPECT_EQ(ops[3]["ex"]["push"], Json::array({"0x1"}));
}

TEST_F(WasmFrames, VmTraceDoesNotMistakeTheNextInputForAResult) {
  put_body(inner, "");
  put_body(outer, copy_code + log);
  Json ops = trace({.tracer = Kind::vm_trace})["ops"];
  ASSERT_EQ(ops.size(), 4U);  // EXTCODESIZE, POP, EXTCODECOPY, LOG0
  EXPECT_EQ(ops[2]["ex"].at("mem"), nullptr);
}

TEST_F(WasmFrames, ALastCodeAccessBelongsToItsOwnFrame) {
  put_body(inner, copy_code);
  put_body(outer, call_inner);
  Json top = trace({.tracer = Kind::validation});
  EXPECT_EQ(top["extCodeAccessInfo"], Json::array());
  EXPECT_EQ(top["calls"][0]["extCodeAccessInfo"].size(), 2U);
}

TEST_F(WasmFrames, AFrameCanFailWithoutAnyInstruction) {
  const std::array<std::string, 3> cases[] = {
      {"(unreachable)", "WebAssembly trap: unreachable", "Wasm runtime error"},
      {"(drop (i32.load (i32.const -1)))", "WebAssembly trap: ", "Wasm runtime error"},
      {"(return (i32.const 1))", "execution reverted", "Reverted"},
      {"(loop (br 0))", "out of gas", "Out of gas"}};
  vm::Message call = message(outer);
  call.gas_limit = 100'000;
  for (const auto& [body, error, parity_error] : cases) {
    SCOPED_TRACE(body);
    put_body(outer, body);
    for (const Kind kind : {Kind::calls, Kind::validation})
      EXPECT_EQ(trace({.tracer = kind}, call).value("error", "").substr(0, error.size()), error);
    EXPECT_EQ(trace({.tracer = Kind::flat_calls, .with_parity_errors = true}, call)[0]["error"], parity_error);
    EXPECT_EQ(trace({.tracer = Kind::vm_trace}, call)["ops"], Json::array());
    EXPECT_EQ(trace({}, call)["failed"], true);
  }
}

TEST_F(WasmFrames, AnInvalidModuleFailsItsCreation) {
  const Bytes module{0, 'a', 's', 'm', 9};
  const vm::Message creation = message(std::nullopt, module);
  EXPECT_TRUE(trace({.tracer = Kind::calls}, creation).value("error", "").starts_with("invalid WebAssembly module"));
  EXPECT_EQ(trace({.tracer = Kind::flat_calls, .with_parity_errors = true}, creation)[0]["error"], "Invalid code");
}

TEST_F(WasmFrames, AHandledTrapDoesNotFailTheCaller) {
  put_body(inner, "(unreachable)");
  put(outer, vm::Assembly().call(inner));
  Json top = trace({.tracer = Kind::calls});
  EXPECT_FALSE(top.contains("error"));
  EXPECT_TRUE(top["calls"][0].contains("error"));
}

TEST_F(WasmFrames, ScriptsSeeResultsAndTraps) {
  put_body(inner, store + load + "(unreachable)");
  put_body(outer, call_inner);
  const std::string script = R"({ seen: [], enter() {}, fault() {}, result() { return this.seen },
      step(log) { this.seen.push(log.op.toString() + " " + log.stack.peek(0)) },
      exit(frame) { this.seen.push(frame.getError().split(":")[0]) } })";
  EXPECT_EQ(trace({.tracer = Kind::javascript, .script = script}),
            Json::array({"CALL 1000000", "SSTORE 5", "SLOAD 5", "POP 7", "WebAssembly trap", "POP 0"}));
}

TEST_F(WasmFrames, TheBudgetStopsAnEndlessTrace) {
  put_body(outer, "(loop " + load + " (br 0))");
  JsonWriter json;
  TraceBudget budget(10'000, [] { return false; });
  const RunPlace place;
  EXPECT_EQ(run_with(*make_tracer({}, {json, budget, place}), message(outer)), 0U);
  EXPECT_LT(json.size(), 11'000U);
}

}  // namespace
}  // namespace hanse::tracing
