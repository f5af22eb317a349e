// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/wasm_contract.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "client/requests/contract_code.hpp"

namespace hanse::client {
namespace {

// Returns the transaction's input in hex, for the module AA, the ABI "[]" and the argument uint16(0).
Result<std::string> deployment_input(WasmInterface interface, const std::string& path) {
  const WasmContract contract{{0xaa}, {.interface = interface}};
  const auto order = TRY(make_wasm_deployment(contract, "[]", ConstructorCall{"(uint16)", Bytes(32)}, path));
  return to_hex(order.input);
}

TEST(WasmContract, EncodesTheConstructorForEachInterface) {
  const std::string header = "ef570000000001aa000000025b5d";
  const std::string word(64, '0');
  EXPECT_EQ(deployment_input(WasmInterface::stylus, "").value_or(""), header + "5585258d" + word);
  EXPECT_EQ(deployment_input(WasmInterface::liquid, "").value_or(""), header + word);
  EXPECT_EQ(deployment_input(WasmInterface::liquid, "token").value_or(""), "04aa080000");
}

TEST(WasmContract, RejectsPathsOutsideApps) {
  for (const char* path : {"/sys/token", "/tables/token", "/apps/../token", "0x12"})
    EXPECT_FALSE(deployment_input(WasmInterface::liquid, path)) << path;
}

TEST(WasmContract, IsDistinguishedFromEvmCode) {
  for (const char* contents : {" (module)", ";; text", "0x0061736d01"})
    EXPECT_TRUE(looks_like_wasm(contents)) << contents;
  for (const char* contents : {"", "0x", "0x6001", "{}"}) EXPECT_FALSE(looks_like_wasm(contents)) << contents;
}

TEST(ContractAbi, DistinguishesNoConstructorFromOneWithoutParameters) {
  EXPECT_EQ(parse_contract_abi("[ ]").value().constructor, "");
  EXPECT_EQ(parse_contract_abi(R"({"abi": [{"type": "constructor"}]})").value().constructor, "()");
}

TEST(ContractAbi, RejectsOtherDocuments) {
  for (const char* text : {"", "{}", "[1]", "interface IToken {}"}) EXPECT_FALSE(parse_contract_abi(text)) << text;
  EXPECT_FALSE(parse_contract_abi("[{\"a\":" + std::string(100'000, '[') + std::string(100'000, ']') + "}]"));
}

}  // namespace
}  // namespace hanse::client
