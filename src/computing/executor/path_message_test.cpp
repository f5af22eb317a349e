// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/path_message.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/scale.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/vm/wat.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/status.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::executor {
namespace {

// Stores the constructor's arguments and returns them from every call. Traps if a call has arguments.
constexpr std::string_view kGreeter = R"((module
  (import "bcos" "getCallDataSize" (func $size (result i32)))
  (import "bcos" "getCallData" (func $input (param i32)))
  (import "bcos" "setStorage" (func $set (param i32 i32 i32 i32)))
  (import "bcos" "getStorage" (func $get (param i32 i32 i32) (result i32)))
  (import "bcos" "finish" (func $finish (param i32 i32)))
  (memory (export "memory") 1)
  (func (export "hash_type") (result i32) (i32.const 0))
  (func (export "deploy")
    (call $input (i32.const 1))
    (call $set (i32.const 0) (i32.const 1) (i32.const 1) (call $size)))
  (func (export "main")
    (if (i32.gt_u (call $size) (i32.const 4)) (then unreachable))
    (call $finish (i32.const 1) (call $get (i32.const 0) (i32.const 1) (i32.const 1))))))";
constexpr std::string_view kGreeterAbi = R"([{"type":"function","name":"get","inputs":[],"outputs":[{"type":"string"}]},
  {"type":"function","name":"fail","inputs":[{"type":"bool"}],"outputs":[]}])";

Bytes scale_call(std::string_view signature, std::initializer_list<std::string_view> arguments = {}) {
  const Hash hash = hash_of(Suite::standard, as_bytes(signature));
  Bytes input = to_bytes(BytesView(hash).first(4));
  for (const auto argument : arguments) scale::append_bytes(input, as_bytes(argument));
  return input;
}

struct PathMessages : testing::Test {
  void SetUp() override {
    module = vm::compile_wat(kGreeter).value_or(Bytes());
    if (module.empty()) GTEST_SKIP() << "wat2wasm is not installed";
    ASSERT_EQ(deploy("bank/greeter").contract_address, greeter);
  }
  Receipt send(std::string path, Bytes input, std::string_view abi = {}) {
    Transaction tx = chain.native({}, std::nullopt, std::move(input));
    tx.nonce_text = fmt::format("{:032x}", chain.tx_count);
    tx.path = std::move(path);
    tx.abi = abi;
    const Bytes encoded = sign_native_transaction(key, tx, chain.config.chain_id, chain.config.group_id);
    return chain.append({decode_transaction(Suite::standard, tx.kind, encoded).value()}).receipts.at(0);
  }
  Receipt deploy(std::string path) {
    return send(std::move(path), encode_liquid_deployment({module, bob}), kGreeterAbi);
  }

  Chain chain;
  Bytes module;
  const KeyPair key = KeyPair::generate(Suite::standard);
  const Address greeter = contract_address_of_path(Suite::standard, "/apps/bank/greeter");
  const Bytes bob = from_hex("0c426f62").value();
  const Bytes get = scale_call("get()");
};

TEST_F(PathMessages, APathSelectsScaleAndAnAddressSelectsTheAbi) {
  EXPECT_EQ(send("/apps/bank/greeter", get).output, bob);
  EXPECT_EQ(call(chain.context(), {.input = get, .path = "/bank/greeter"}, chain.state).value().output, bob);
  const Bytes output = call(chain.context(), {.to = greeter, .input = get}, chain.state).value().output;
  EXPECT_EQ(abi::Reader(output).text().value(), "Bob");
}

TEST_F(PathMessages, ADeploymentWithoutAPathValidatesTheTransactionsAbi) {
  EXPECT_EQ(send("", module, kGreeterAbi).status, 0);
  EXPECT_EQ(send("", module, "[not JSON]").status, number_of(TransactionStatus::revert_instruction));
}

TEST_F(PathMessages, APathInUseGivesStatus17) {
  for (const char* path : {"/bank/greeter", "/bank", "/bank/greeter/below"})
    EXPECT_EQ(deploy(path).status, number_of(TransactionStatus::contract_address_already_used)) << path;
}

TEST_F(PathMessages, AnUnknownPathIsACallAddressError) {
  for (const char* path : {"/nothing", "/bank", "/tables/nothing", "/sys/nothing"})
    EXPECT_EQ(send(path, get).status, number_of(TransactionStatus::call_address_error)) << path;
}

TEST_F(PathMessages, FollowLinks) {
  ASSERT_EQ(send("/sys/bfs", scale_call("link(string,string,string)", {"/apps/alias", to_hex(greeter), ""})).status, 0);
  EXPECT_EQ(send("/alias", get).output, bob);
  EXPECT_EQ(address_at_path(chain.config, "alias", chain.state).value(), greeter);
}

TEST_F(PathMessages, BuiltInContractsAcceptScaleOnlyWithTheFeature) {
  EXPECT_EQ(send("/sys/bfs", scale_call("mkdir(string)", {"/apps/a"})).output, Bytes(4));
  chain.config.features.bits &= ~(1ULL << std::to_underlying(Feature::wasm));
  EXPECT_EQ(send("/sys/bfs", scale_call("mkdir(string)", {"/apps/b"})).status,
            number_of(TransactionStatus::precompiled_error));
}

TEST_F(PathMessages, TheEstimateForLargeInitCodeIsExact) {
  append(module, from_hex("00808004").value());  // a custom section of 64 KiB
  module.resize(module.size() + 65'536);
  Transaction tx = chain.web3(address(1), std::nullopt, 0, module);
  tx.gas_limit = estimate_gas(chain.context(), {.from = tx.sender, .input = module}, chain.state).value();
  EXPECT_EQ(chain.execute({tx}).value().receipts.at(0).status, 0);
  --tx.gas_limit;
  EXPECT_EQ(chain.execute({tx}).value().receipts.at(0).status, number_of(TransactionStatus::out_of_gas));
}

TEST_F(PathMessages, AFailedEstimateNamesTheTrap) {
  Bytes input = scale_call("fail(bool)");
  input.resize(4 + 32);
  const auto gas = estimate_gas(chain.context(), {.to = greeter, .input = input}, chain.state);
  ASSERT_FALSE(gas);
  EXPECT_TRUE(gas.error().text.contains("unreachable")) << gas.error().text;
}

}  // namespace
}  // namespace hanse::executor
