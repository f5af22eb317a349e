// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a chain that deploys and calls contracts by path, and a Liquid contract that uses every host function.
#pragma once

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/scale.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/liquid/functions.hpp"
#include "computing/vm/wat.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/status.hpp"
#include "storage/state/wasm_rows.hpp"

namespace hanse::executor {

constexpr std::string_view kProbeAbi = R"([
  {"type":"constructor","inputs":[{"type":"string"}]},
  {"name":"set","inputs":[{"type":"string"},{"type":"string"}],"conflictFields":[
    {"kind":3,"slot":0,"value":[0],"read_only":false},{"kind":0,"slot":1,"value":[],"read_only":true}]},
  {"name":"put","inputs":[{"type":"string"},{"type":"string"}]},
  {"name":"get","inputs":[{"type":"string"}],"outputs":[{"type":"string"}]},
  {"name":"caller","outputs":[{"type":"string"}]},
  {"name":"echo","inputs":[{"type":"int16"},{"type":"string"}],"outputs":[{"type":"int16"},{"type":"string"}]},
  {"name":"forward","inputs":[{"type":"string"},{"type":"bytes"}],"outputs":[{"type":"bytes"}]},
  {"name":"recurse","inputs":[{"type":"string"}]},
  {"name":"emit","inputs":[{"type":"string"}]},
  {"name":"fail","inputs":[{"type":"string"}]},
  {"name":"garble","inputs":[{"type":"string"}],"outputs":[{"type":"uint256"}]},
  {"name":"spin"},
  {"name":"trap"}])";

// The arguments are at address 4. $first and $second return the position of the first two strings among them.
constexpr std::string_view kProbeDeclarations = R"(
  (import "bcos" "getCallDataSize" (func $input_size (result i32)))
  (import "bcos" "getCallData" (func $input (param i32)))
  (import "bcos" "finish" (func $finish (param i32 i32)))
  (import "bcos" "revert" (func $revert (param i32 i32)))
  (import "bcos" "setStorage" (func $set (param i32 i32 i32 i32)))
  (import "bcos" "getStorage" (func $get (param i32 i32 i32) (result i32)))
  (import "bcos" "getAddress" (func $self (param i32) (result i32)))
  (import "bcos" "getCaller" (func $caller (param i32) (result i32)))
  (import "bcos" "getTxOrigin" (func $origin (param i32) (result i32)))
  (import "bcos" "getBlockNumber" (func $number (result i64)))
  (import "bcos" "getBlockTimestamp" (func $time (result i64)))
  (import "bcos" "getExternalCodeSize" (func $code_size (param i32 i32) (result i32)))
  (import "bcos" "call" (func $call (param i32 i32 i32 i32) (result i32)))
  (import "bcos" "getReturnDataSize" (func $returned_size (result i32)))
  (import "bcos" "getReturnData" (func $returned (param i32)))
  (import "bcos" "log" (func $log (param i32 i32 i32 i32 i32 i32 i32)))
  (memory (export "memory") 1)
  (data (i32.const 30000) "name")
  (func $out (result i32) (i32.const 32000))
  (func $width (param i32) (result i32) (i32.shl (i32.const 1) (i32.and (i32.load (local.get 0)) (i32.const 3))))
  (func $length (param i32) (result i32)
    (i32.shr_u (i32.and (i32.load (local.get 0))
                        (i32.shr_u (i32.const -1) (i32.mul (call $width (local.get 0)) (i32.const -8))))
               (i32.const 2)))
  (func $first (result i32) (i32.add (i32.const 4) (call $width (i32.const 4))))
  (func $first_size (result i32) (call $length (i32.const 4)))
  (func $rest (result i32) (i32.add (call $first) (call $first_size)))
  (func $second (result i32) (i32.add (call $rest) (call $width (call $rest))))
  (func $second_size (result i32) (call $length (call $rest)))
  (func $arguments_size (result i32) (i32.sub (call $input_size) (i32.const 4)))
  (func $set_name (call $set (i32.const 30000) (i32.const 4) (call $first) (call $first_size)))
  ;; Returns the bytes at $out as a string.
  (func $reply (param $size i32) (local $mode i32) (local $start i32)
    (local.set $mode (i32.ge_u (local.get $size) (i32.const 64)))
    (local.set $start (i32.sub (i32.const 31999) (local.get $mode)))
    (i32.store8 (i32.const 31999) (i32.shr_u (local.get $size) (i32.const 6)))
    (i32.store8 (local.get $start) (i32.or (i32.shl (local.get $size) (i32.const 2)) (local.get $mode)))
    (call $finish (local.get $start) (i32.sub (i32.add (call $out) (local.get $size)) (local.get $start))))
  (func (export "deploy") (call $input (i32.const 4)) (call $set_name)))";

constexpr std::pair<std::string_view, std::string_view> kProbeFunctions[] = {
    {"set(string,string)", "(call $set (call $first) (call $first_size) (call $second) (call $second_size))"},
    {"put(string,string)", "(call $set (call $first) (call $first_size) (call $second) (call $second_size))"},
    {"get(string)", "(call $reply (call $get (call $first) (call $first_size) (call $out)))"},
    {"self()", "(call $reply (call $self (call $out)))"},
    {"caller()", "(call $reply (call $caller (call $out)))"},
    {"origin()", "(call $reply (call $origin (call $out)))"},
    {"number()", "(i64.store (call $out) (call $number)) (call $finish (call $out) (i32.const 8))"},
    {"time()", "(i64.store (call $out) (call $time)) (call $finish (call $out) (i32.const 8))"},
    {"size(string)",
     "(i32.store (call $out) (call $code_size (call $first) (call $first_size)))"
     "(call $finish (call $out) (i32.const 4))"},
    {"echo(int16,string)", "(call $finish (i32.const 4) (call $arguments_size))"},
    {"forward(string,bytes)",
     "(drop (call $call (call $first) (call $first_size) (call $second) (call $second_size)))"
     "(call $returned (call $out)) (call $reply (call $returned_size))"},
    {"recurse(string)",
     "(call $set_name) (drop (call $call (call $first) (call $first_size) (i32.const 0) (call $input_size)))"},
    {"emit(string)",
     "(call $log (call $first) (call $first_size) (i32.const 2) (i32.const 30000) (call $first) (i32.const 0) "
     "(i32.const 0))"},
    {"fail(string)", "(call $set_name) (call $revert (i32.const 4) (call $arguments_size)) (unreachable)"},
    {"garble(string)", "(call $finish (call $out) (i32.const 1)) (call $set_name)"},
    {"spin()", "(loop (br 0))"},
    {"trap()", "(unreachable)"}};

// Returns nothing if wat2wasm is not installed.
inline std::optional<Bytes> compile_probe(Suite suite) {
  std::string dispatch;
  for (const auto& [signature, body] : kProbeFunctions) {
    liquid::Selector selector = liquid::selector_of(suite, signature);
    std::ranges::reverse(selector.bytes);
    dispatch += fmt::format("(if (i32.eq (i32.load (i32.const 0)) (i32.const {})) (then {} (return)))",
                            to_hex0x(selector), body);
  }
  return vm::compile_wat(fmt::format(R"((module {} (func (export "hash_type") (result i32) (i32.const {}))
      (func (export "main") (call $input (i32.const 0)) {} (unreachable))))",
                                     kProbeDeclarations, suite == Suite::sm ? 1 : 0, dispatch));
}

// Encodes the strings in SCALE, and appends bytes that are given in hex.
inline Bytes scale_strings(std::initializer_list<std::string_view> strings, std::string_view hex = {}) {
  Bytes encoded;
  for (const std::string_view text : strings) scale::append_bytes(encoded, as_bytes(text));
  append(encoded, from_hex(hex).value());
  return encoded;
}

struct LiquidChain : Chain {
  Address sender = address(1);

  Bytes call_data(std::string_view signature, BytesView arguments) const {
    Bytes input = to_bytes(liquid::selector_of(config.suite, signature));
    hanse::append(input, arguments);
    return input;
  }
  Bytes scale_call(std::string_view signature, std::initializer_list<std::string_view> strings = {},
                   std::string_view hex = {}) const {
    return call_data(signature, scale_strings(strings, hex));
  }
  Bytes abi_call(std::string_view signature, std::initializer_list<abi::Value> arguments = {}) const {
    return call_data(signature, abi::encode(arguments));
  }

  Address address_at(std::string_view path) const {
    return contract_address_of_path(config.suite, canonical_contract_path(path).value());
  }
  Transaction path_transaction(std::string_view path, Bytes input) {
    Transaction tx = native(sender, address_at(path), std::move(input));
    tx.path = path;
    return tx;
  }
  Receipt run(const Transaction& tx) { return append({tx}).receipts.at(0); }
  Receipt send(std::string_view path, Bytes input) { return run(path_transaction(path, std::move(input))); }
  Receipt send(const Address& to, Bytes input) { return run(native(sender, to, std::move(input))); }
  Receipt deploy_at(std::string_view path, BytesView module, std::string_view abi, BytesView arguments) {
    Transaction tx = path_transaction(path, encode_liquid_deployment({module, arguments}));
    tx.to.reset();
    tx.abi = abi;
    return run(tx);
  }

  // Returns the output of a transaction that must succeed.
  Bytes output(const auto& recipient, Bytes input) {
    Receipt receipt = send(recipient, std::move(input));
    EXPECT_EQ(receipt.status, 0) << receipt.message;
    return std::move(receipt.output);
  }

  std::optional<std::string> stored(const Address& contract, std::string_view key) const {
    const Bytes row = state::liquid_row_key(config.suite, contract, as_bytes(key));
    const auto value = state.get(state::table_key(state::kLiquidTable, row)).value();
    return value ? std::optional(std::string(as_text(*value))) : std::nullopt;
  }
};

}  // namespace hanse::executor
