// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules of bridge/wasm for which modules are valid. tests/e2e/wasm-engines.mjs tests metering.
#include <gtest/gtest.h>

#include "computing/vm/wasm.hpp"
#include "computing/vm/wat.hpp"

namespace hanse::vm {
namespace {

class WasmModule : public testing::Test {
 protected:
  static constexpr std::string_view kEntryPoint =
      R"((func (export "user_entrypoint") (param i32) (result i32) i32.const 0))";

  void SetUp() override {
    if (!compile_wat("(module)")) GTEST_SKIP() << "wat2wasm is not installed";
  }

  static Bytes assemble(std::string_view fields) {
    return compile_wat(fmt::format("(module {})", fields)).value_or(Bytes());
  }

  static Bytes stylus_with(std::string_view fields, int pages = 1) {
    return assemble(fmt::format(R"({} (memory (export "memory") {}) {})", fields, pages, kEntryPoint));
  }

  static std::string verdict(BytesView module) {
    const auto summary = check_wasm_module(module);
    return summary ? "accepted" : summary.error().text;
  }

  static void expect_rejected(BytesView module, const std::string& reason) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, reason, verdict(module));
  }

  // A {} in `text` becomes the number of the repetition.
  static std::string repeat(std::string_view text, int count) {
    std::string result;
    for (int i = 0; i < count; ++i) result += fmt::format(fmt::runtime(text), i);
    return result;
  }
};

TEST_F(WasmModule, AcceptsEachLimitAndRejectsOneMore) {
  struct Case {
    std::string_view pattern;
    std::string_view item;
    int count;
    std::string reason;
    std::string_view closing_item = {};
  };
  const std::vector<Case> cases = {
      {"{}", "(type (func))", 511, "513 types; the limit is 512"},
      {"(func (param {}))", "i64 ", 32, "33 parameters"},
      {"(func (result {}) unreachable)", "i64 ", 1, "2 results"},
      {"{}", R"((import "vm_hooks" "read_args" (func (param i32))))", 128, "129 imports"},
      {"{}", "(func)", 4095, "4097 functions"},
      {"{}", "(table 1 funcref)", 1, "2 tables"},
      {"{}", "(memory 1)", 0, "2 memories"},
      {"(table funcref (elem {}))", "0 ", 4096, "4097 table entries"},
      {"{}", "(global i32 (i32.const 0))", 256, "257 globals"},
      {"{}", R"((export "{}" (func 0)))", 1022, "1025 exports"},
      {"(table 1 funcref) {}", "(elem (i32.const 0) 0)", 64, "65 element segments"},
      {"(table 4096 funcref) (elem (i32.const 0) 0) (elem (i32.const 0) {})", "0 ", 4095, "4097 entries"},
      {"{}", R"((data (i32.const 0) "x"))", 1024, "1025 data segments"},
      {R"((data (i32.const 0) "{}"))", "0123456789abcdef", 61440, "983056 bytes in a data segment"},
      {"(func (param i32) (local {}))", "i64 ", 4095, "4097 locals in a function"},
      {"(func (local {0})) (func (local {0}))", "i64 ", 2057, "4116 locals in total"},
      {"(func {})", "nop ", 262142, "262145 bytes in a function"},
      {"(func {})", "loop return end ", 5460, "5462 separately metered runs"},
      {"(func {} return)", "i32.const 0 ", 1024, "1025 operands"},
      {"(func {})", "block ", 1024, "1025 nested blocks", "end "},
      {"(func i32.const 0 br_table {} 0)", "0 ", 4096, "4097 targets"},
  };
  for (const Case& each : cases) {
    const auto module = [&](int count) {
      const std::string items = repeat(each.item, count) + repeat(each.closing_item, count);
      return stylus_with(fmt::format(fmt::runtime(each.pattern), items), 16);
    };
    EXPECT_EQ(verdict(module(each.count)), "accepted") << each.reason;
    expect_rejected(module(each.count + 1), each.reason);
  }
}

TEST_F(WasmModule, LimitsPagesSectionsAndSize) {
  expect_rejected(stylus_with("", 257), "257 initial memory pages");
  Bytes module = stylus_with("", 256);
  const Bytes custom_section = {0, 1, 0};
  for (int sections = 5; sections < 64; ++sections) append(module, custom_section);
  EXPECT_EQ(verdict(module), "accepted");
  append(module, custom_section);
  expect_rejected(module, "65 sections");
  module.resize(kWasmModuleSizeMax + 1);
  expect_rejected(module, "1048577 bytes");
}

TEST_F(WasmModule, NamesWhatIsNotAllowed) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"(func f64.const 1 drop)", "function 0 uses the floating-point instruction f64.const"},
      {"(func unreachable i32.trunc_sat_f32_s drop)", "i32.trunc_sat_f32_s"},
      {"(func (param f32))", "type f32"},
      {"(func (local f64))", "type f64"},
      {"(func (local funcref))", "reference"},
      {"(func i32.const 0 (block (param i32) drop))", "multi-value"},
      {"(func v128.const i64x2 0 0 drop)", "SIMD"},
      {"(func atomic.fence)", "atomic"},
      {"(func return_call 0)", "return_call"},
      {"(table 1 funcref) (func table.size 0 drop)", "table.size"},
      {"(table 1 externref)", "funcref"},
      {"(func) (start 0)", "start function"},
      {R"((data "x"))", "passive"},
      {R"((data (i32.const 65535) "xy"))", "does not fit in the initial memory"},
      {R"((data (i32.const -1) "x"))", "does not fit in the initial memory"},
      {"(table 1 funcref) (elem (i32.const 1) 0)", "does not fit in the table"},
      {"(global i32 (i32.add (i32.const 1) (i32.const 1)))", "single integer constant"},
      {R"((import "env" "ran\0adom" (func)))", "env.ran?dom is not a host function"},
      {R"((import "vm_hooks" "read_args" (func)))", "vm_hooks.read_args must have the type (i32) -> ()"},
      {R"((import "bcos" "outOfGas" (func)))", "a Stylus contract cannot import from bcos"},
  };
  for (const auto& [fields, reason] : cases) expect_rejected(stylus_with(fields), reason);
}

TEST_F(WasmModule, CannotReferToWhatMeteringAdds) {
  for (const auto* body : {"i64.const 1 global.set 0", "i64.const 1 local.set 0", "br 1", "i32.const 1 call 2 drop"})
    expect_rejected(stylus_with(fmt::format("(func {})", body)), "function 0 is invalid");
  expect_rejected(stylus_with("(table funcref (elem 1))"), "malformed");
}

TEST_F(WasmModule, RequiresTheExportsOfAnInterface) {
  expect_rejected(assemble(R"((memory (export "memory") 1))"), "must export user_entrypoint");
  expect_rejected(assemble(kEntryPoint), "must export its memory");
  expect_rejected(assemble(R"((func (export "user_entrypoint")))"), "must have the type (i32) -> (i32)");
}

TEST_F(WasmModule, AcceptsLiquidAsFiscoBcosStoresIt) {
  const auto summary = check_wasm_module(assemble(R"(
      (import "bcos" "gas" (global (mut i64))) (import "bcos" "outOfGas" (func))
      (memory (export "memory") 17 1024) (global i32 (i32.const 0))
      (func (export "deploy") (export "main") (if (i64.eqz (global.get 0)) (then (call 0))))
      (func (export "hash_type") (result i32) (global.get 1)))"));
  ASSERT_TRUE(summary) << summary.error().text;
  EXPECT_EQ(summary->interface, WasmInterface::liquid);
  EXPECT_EQ(summary->functions, 2U);
  EXPECT_EQ(summary->initial_pages, 17U);
}

TEST_F(WasmModule, RejectsEveryTruncation) {
  const Bytes module = stylus_with("(table funcref (elem 0)) (global i64 (i64.const 1))");
  ASSERT_EQ(verdict(module), "accepted");
  for (std::size_t size = 0; size < module.size(); ++size)
    EXPECT_FALSE(check_wasm_module(BytesView(module).first(size))) << size;
}

TEST_F(WasmModule, PricesLoadingBySection) {
  const auto summary = check_wasm_module(stylus_with(""));
  ASSERT_TRUE(summary);
  // The base price, 63 bytes, and the type, function, memory, export and code sections.
  EXPECT_EQ(summary->load_gas, 1500U + 3 + 27 + 2 + 21 + 86 + 48);
}

}  // namespace
}  // namespace hanse::vm
