// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deployment, gas and the Stylus host functions.
#include "computing/vm/wasm_fixture.hpp"
#include "protocol/created_address.hpp"

namespace hanse::vm {
namespace {

using WasmContracts = WasmFixture;

Bytes as_words(std::initializer_list<std::uint64_t> values) {
  Bytes bytes;
  for (const std::uint64_t value : values) append(bytes, U256(value).to_be());
  return bytes;
}

// Reads the input to offset 0, runs `body`, and returns the first `size` bytes of the memory.
std::string in_place(const std::string& body, int size) {
  return host_call("read_args", {0}) + body + host_call("write_result", {0, size});
}

std::string stored(std::string_view type, const std::string& value) {
  return fmt::format("({}.store (i32.const 0) {})", type, value);
}

TEST_F(WasmContracts, RunTheirConstructorOnlyIfItHasInput) {
  const Bytes module = stylus_module(host_call("read_args", {32}) + host_call("storage_cache_bytes32", {0, 32}));
  const Outcome deployed = run(message(std::nullopt, encode_wasm_init_code({module, "", as_words({5})})));
  EXPECT_EQ(deployed.output, stylus_code(module)) << deployed.text;
  const Address created = created_address(suite, sender, 0);
  EXPECT_EQ(account(created).code_hash, hash_of(suite, stylus_code(module)));
  EXPECT_EQ(slot(created, 0), U256(5));
  EXPECT_GT(deployed.gas_used, 53'000 + check_wasm_module(module)->deploy_gas);

  const Bytes reverting = stylus_module(host_call("exit_early", {1}));
  EXPECT_EQ(run(message(std::nullopt, reverting)).ending, Ending::success);
  EXPECT_EQ(run(message(std::nullopt, encode_wasm_init_code({reverting, "", Bytes{1}}))).ending, Ending::reverted);
  EXPECT_TRUE(account(created).code_hash.is_zero());
}

TEST_F(WasmContracts, AreEvmCodeWithoutTheFeature) {
  block.has_wasm = false;
  EXPECT_EQ(run(message(std::nullopt, stylus_module(""))).output, Bytes{});
  EXPECT_EQ(run_body("").reason, Reason::bad_instruction);
}

TEST_F(WasmContracts, CannotBeForgedByEvmInitCode) {
  EXPECT_EQ(run(message(std::nullopt, deployment_of(stylus_code(stylus_module(""))))).reason, Reason::code_refused);
}

TEST_F(WasmContracts, CostAllGasIfInvalid) {
  for (const Bytes& init_code : {stylus_module("(drop (f32.const 1))"), Bytes{0xef, 0x57, 0, 9}}) {
    const Outcome outcome = run(message(std::nullopt, init_code));
    EXPECT_EQ(outcome.reason, Reason::wasm_invalid);
    EXPECT_TRUE(outcome.text.starts_with("invalid WebAssembly module: ")) << outcome.text;
    EXPECT_EQ(outcome.gas_used, message(outer).gas_limit);
  }
}

TEST_F(WasmContracts, MayExceedTheEvmSizeLimits) {
  const Bytes module = stylus_module("", fmt::format(R"((data (i32.const 0) "{}"))", std::string(60'000, 'x')));
  Message deployment = message(std::nullopt, module);
  deployment.gas_limit = 100'000'000;
  EXPECT_EQ(run(deployment).ending, Ending::success);
  const Bytes evm_code(module.size());
  deployment.input = evm_code;
  EXPECT_EQ(start(deployment).value_or(Outcome{}).reason, Reason::init_code_too_long);
}

TEST_F(WasmContracts, ReportWhyTheyTrapped) {
  EXPECT_EQ(run_body("unreachable").reason, Reason::wasm_unreachable);
  EXPECT_EQ(run_body("(drop (i32.div_u (i32.const 1) (local.get $size)))").reason, Reason::wasm_trap);
  EXPECT_EQ(run_body("(drop (call 0 (i32.const 0)))").reason, Reason::call_too_deep);
  EXPECT_EQ(run_body("(loop (br 0))").reason, Reason::out_of_gas);
  for (const std::string& body : {host_call("write_result", {65'535, 2}), host_call("write_result", {-1, -1}),
                                  host_call("emit_log", {0, 160, 5}), host_call("emit_log", {0, 31, 1})})
    EXPECT_EQ(run_body(body).reason, Reason::wasm_trap) << body;
}

TEST_F(WasmContracts, DoNotPassTheirTrapToAnEvmCaller) {
  put_module(inner, stylus_module("unreachable"));
  put(outer, Assembly().call(inner).op({INVALID}));
  EXPECT_EQ(run(message(outer)).reason, Reason::bad_instruction);
}

TEST_F(WasmContracts, PayForLoadingOncePerTransactionWhateverTheCacheHolds) {
  const Bytes module = stylus_module("nop");
  put_module(inner, module);
  const auto gas_of = [&](int calls) {
    Assembly code = Assembly().push(BytesView(inner)).op({BALANCE}).push(0).op({MSTORE});
    for (int i = 0; i < calls; ++i) code.call(inner);
    put(outer, code);
    return run(message(outer)).gas_used;
  };
  const std::uint64_t once = gas_of(1);
  EXPECT_EQ(gas_of(1), once);
  EXPECT_EQ((once - gas_of(0)) - (gas_of(2) - once), check_wasm_module(module)->load_gas);
  set_wasm_cache_limit(0);
  EXPECT_EQ(gas_of(1), once);
  EXPECT_EQ(wasm_cache_bytes(), 0u);
  set_wasm_cache_limit(32 << 20);
}

TEST_F(WasmContracts, StartAfreshHoweverTheLastCallEnded) {
  const std::string declarations = R"((data (i32.const 20) "\07")
      (global $small (mut i32) (i32.const -3)) (global $large (mut i64) (i64.const 0x500000000)))";
  const std::string report_and_overwrite = R"(
      (i32.store (i32.const 0) (global.get $small)) (i64.store (i32.const 4) (global.get $large))
      (i32.store (i32.const 12) (memory.size)) (i32.store (i32.const 16) (i32.load (i32.const 65532)))
      (call $write_result (i32.const 0) (i32.const 21))
      (global.set $small (i32.const 1)) (global.set $large (i64.const 1))
      (memory.fill (i32.const 0) (i32.const 255) (i32.const 65536)))";
  const Bytes initial = {0xfd, 0xff, 0xff, 0xff, 0, 0, 0, 0, 5, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 7};
  for (const std::string_view ending : {"nop", "unreachable", "(loop (br 0))", "(call $exit_early (i32.const 1))",
                                        "(drop (memory.grow (i32.const 1)))"}) {
    SCOPED_TRACE(ending);
    const std::string body = fmt::format("{} (if (local.get $size) (then {}))", report_and_overwrite, ending);
    put_module(outer, stylus_module(body, declarations));
    const Outcome first = run(message(outer));
    EXPECT_EQ(first.output, initial);
    run(message(outer, Bytes{1}));
    const Outcome later = run(message(outer));
    EXPECT_EQ(later.output, initial);
    EXPECT_EQ(later.gas_used, first.gas_used);
  }
}

TEST_F(WasmContracts, StayLoadedBetweenTheCallsOfABuiltInContract) {
  const Bytes module = stylus_module("");
  put_module(inner, module);
  std::array<std::uint64_t, 2> gas{};
  natives[outer] = [&](const Callee&, Evm&) {
    for (std::uint64_t& used : gas)
      used = visit({.to = inner, .gas = 100'000, .depth = 1}).value_or(Outcome{}).gas_used;
    return Answer{};
  };
  run(message(outer));
  EXPECT_EQ(gas[0] - gas[1], check_wasm_module(module)->load_gas);
}

TEST_F(WasmContracts, RunForADelegatingAccountUnlessTheyAreLiquid) {
  put(outer, Assembly{{0xef, 0x01, 0x00}}.raw(inner));
  put_module(inner, stylus_module(in_place(host_call("contract_address", {0}), 20)));
  EXPECT_EQ(run(message(outer)).output, to_bytes(outer));

  const auto liquid = compile_wat(R"((module (memory (export "memory") 1) (func (export "deploy"))
      (func (export "main")) (func (export "hash_type") (result i32) (i32.const 0))))");
  put(inner, Assembly{{0xef, 0x57, 0x02}}.raw(liquid.value_or(Bytes{})));
  Message call = message(inner);
  call.path = "/apps/contract";
  EXPECT_EQ(run(call).ending, Ending::success);
  call.to = outer;
  EXPECT_EQ(run(call).ending, Ending::reverted);
}

TEST_F(WasmContracts, NeedExactlyTheGasThatTheyUse) {
  const std::uint64_t used = run_body(in_place(host_call("native_keccak256", {0, 1000, 0}), 32)).gas_used;
  Message exact = message(outer);
  exact.gas_limit = used;
  EXPECT_EQ(run(exact).ending, Ending::success);
  --exact.gas_limit;
  EXPECT_EQ(run(exact).reason, Reason::out_of_gas);
}

TEST_F(WasmContracts, GrowTheirMemoryUpToTheLimit) {
  EXPECT_EQ(run_body(in_place(stored("i32", "(memory.grow (i32.const 255))"), 1)).output, Bytes{1});
  EXPECT_EQ(run_body(in_place(stored("i32", "(memory.grow (i32.const 256))"), 1)).output, Bytes{0xff});
}

TEST_F(WasmContracts, ShareOnePageLimit) {
  const std::string recurse = host_call("emit_log", {0, 0, 0}) + host_call("contract_address", {0}) + R"((drop
      (call $call_contract (i32.const 0) (i32.const 0) (i32.const 0) (i32.const 32) (i64.const -1) (i32.const 0))))";
  put_module(outer, stylus_module(recurse, "", 255));
  run(message(outer));
  EXPECT_EQ(journal->take_logs().size(), 8u);
}

TEST_F(WasmContracts, DetectReentryThroughAProxy) {
  put_module(inner,
             stylus_module("(call $emit_log (i32.const 0) (call $msg_reentrant) (i32.const 0))" +
                           host_call("contract_address", {0}) + R"((if (i32.eqz (call $msg_reentrant)) (then (drop
      (call $call_contract (i32.const 0) (i32.const 0) (i32.const 0) (i32.const 32) (i64.const -1) (i32.const 0))))))"));
  put(outer, Assembly().push(0).push(0).push(0).push(0).push(BytesView(inner)).op({GAS, DELEGATECALL}));
  run(message(outer));
  const auto logs = journal->take_logs();
  ASSERT_EQ(logs.size(), 2u);
  EXPECT_EQ(logs[0].data.size(), 0u);
  EXPECT_EQ(logs[1].data.size(), 1u);
}

TEST_F(WasmContracts, CreateContractsOfBothKinds) {
  const Bytes module = stylus_module("");
  for (const auto& [init_code, code] :
       {std::pair{deployment_of(Bytes{STOP}), Bytes{STOP}}, {module, stylus_code(module)}}) {
    const auto size = static_cast<std::int64_t>(init_code.size());
    const std::string body =
        host_call("create1", {0, size, 1000, 2000, 3000}) + host_call("create2", {0, size, 1000, 1000, 0, 3000});
    const Address salted = created_address(suite, outer, Hash{}, init_code);
    EXPECT_EQ(run_body(in_place(body, 20), init_code).output, to_bytes(salted));
    EXPECT_EQ(account(salted).code_hash, hash_of(suite, code));
    EXPECT_EQ(account(created_address(suite, outer, account(outer).nonce - 2)).code_hash, hash_of(suite, code));
  }
}

TEST_F(WasmContracts, GetTheEvmsResultsFromHostFunctions) {
  block.beneficiary = address(77);
  const Bytes code{1, 2, 3};
  state.put_code(suite, inner, code, 50);
  const Bytes other = to_bytes(inner);
  const std::tuple<std::string, Bytes, Bytes> cases[] = {
      {host_call("msg_sender", {0}), {}, to_bytes(sender)},
      {host_call("tx_origin", {0}), {}, to_bytes(sender)},
      {host_call("contract_address", {0}), {}, to_bytes(outer)},
      {host_call("block_coinbase", {0}), {}, to_bytes(address(77))},
      {host_call("msg_value", {0}), {}, as_words({6})},
      {stored("i64", "(call $chainid)"), {}, {0xe8, 0x4e, 0}},
      {stored("i64", "(call $block_number)"), {}, {100, 0}},
      {stored("i64", "(call $block_timestamp)"), {}, {0x00, 0xf1, 0x53, 0x65, 0}},
      {host_call("account_balance", {0, 0}), other, as_words({50})},
      {host_call("account_codehash", {0, 0}), other, to_bytes(hash_of(suite, code))},
      {stored("i32", host_call("account_code_size", {0})), other, {3, 0}},
      {stored("i32", host_call("account_code", {0, 1, 99, 4})), other, {2, 0, 0, 0, 2, 3, 0}},
      {stored("i32", host_call("account_code", {0, 9, 99, 4})), other, Bytes(6)},
      {host_call("native_keccak256", {0, 3, 0}), code, to_bytes(hash_of(Suite::standard, code))},
      {host_call("transient_store_bytes32", {0, 32}) + host_call("transient_load_bytes32", {0, 0}), as_words({1, 2}),
       as_words({2})},
      {host_call("math_div", {0, 32}), as_words({17, 5}), as_words({3})},
      {host_call("math_mod", {0, 32}), as_words({17, 5}), as_words({2})},
      {host_call("math_pow", {0, 32}), as_words({2, 5}), as_words({32})},
      {host_call("math_add_mod", {0, 32, 64}), as_words({5, 6, 7}), as_words({4})},
      {host_call("math_mul_mod", {0, 32, 64}), as_words({5, 6, 7}), as_words({2})}};
  for (const auto& [body, input, expected] : cases)
    EXPECT_EQ(run_body(in_place(body, static_cast<int>(expected.size())), input, 6).output, expected) << body;
}

}  // namespace
}  // namespace hanse::vm
