// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: an EVM with WebAssembly enabled, and Stylus contracts in the text format.
#pragma once

#include "computing/vm/evm_fixture.hpp"
#include "computing/vm/wasm.hpp"
#include "computing/vm/wat.hpp"

namespace hanse::vm {

// Returns a module whose entry point runs `body` and then succeeds. It imports the host functions that `body` calls.
inline Bytes stylus_module(std::string_view body, std::string_view declarations = {}, int pages = 1) {
  const std::pair<std::string_view, std::vector<std::string_view>> signatures[] = {
      {"(result i32)", {"msg_reentrant", "return_data_size"}},
      {"(result i64)", {"chainid", "block_number", "block_timestamp", "block_gas_limit", "evm_gas_left"}},
      {"(param i32)",
       {"read_args", "exit_early", "msg_sender", "msg_value", "tx_origin", "contract_address", "block_coinbase"}},
      {"(param i32) (result i32)", {"account_code_size"}},
      {"(param i32 i32)",
       {"write_result", "storage_load_bytes32", "storage_cache_bytes32", "transient_load_bytes32",
        "transient_store_bytes32", "account_balance", "account_codehash", "math_div", "math_mod", "math_pow"}},
      {"(param i32 i32 i32)", {"emit_log", "native_keccak256", "math_add_mod", "math_mul_mod"}},
      {"(param i32 i32 i32) (result i32)", {"read_return_data"}},
      {"(param i32 i32 i32 i32) (result i32)", {"account_code"}},
      {"(param i32 i32 i32 i32 i32)", {"create1"}},
      {"(param i32 i32 i32 i32 i32 i32)", {"create2"}},
      {"(param i32 i32 i32 i32 i64 i32) (result i32)", {"call_contract"}},
      {"(param i32 i32 i32 i64 i32) (result i32)", {"static_call_contract", "delegate_call_contract"}}};
  std::string imports;
  for (const auto& [signature, names] : signatures) {
    for (const std::string_view name : names)
      if (body.contains(name)) imports += fmt::format(R"((import "vm_hooks" "{0}" (func ${0} {1})))", name, signature);
  }
  return compile_wat(fmt::format(R"((module {} (memory (export "memory") {}) {}
      (func (export "user_entrypoint") (param $size i32) (result i32) (local $status i32) {} (i32.const 0))))",
                                 imports, pages, declarations, body))
      .value_or(Bytes{});
}

// Returns the text of a call to a host function with constant 32-bit arguments.
inline std::string host_call(std::string_view name, std::initializer_list<std::int64_t> arguments) {
  std::string text = fmt::format("(call ${}", name);
  for (const std::int64_t argument : arguments) text += fmt::format(" (i32.const {})", argument);
  return text + ")";
}

inline Bytes stylus_code(BytesView module) { return Assembly{{0xef, 0x57, 0x01}}.raw(module).bytes; }

struct WasmFixture : EvmFixture, testing::Test {
  const Address outer = address(1);
  const Address inner = address(2);

  void SetUp() override {
    if (!compile_wat("(module)")) GTEST_SKIP() << "wat2wasm is not installed";
    block.has_wasm = true;
    contracts.wasm = [](const WasmRequest& request, Evm&) {
      EXPECT_EQ(request.operation, WasmOperation::register_stylus);
      return Answer{};
    };
  }
  void put_module(const Address& at, BytesView module) { state.put_code(suite, at, stylus_code(module)); }
  Outcome run_body(std::string_view body, BytesView input = {}, std::uint64_t value = 0) {
    put_module(outer, stylus_module(body));
    return run(message(outer, input, value));
  }
};

}  // namespace hanse::vm
