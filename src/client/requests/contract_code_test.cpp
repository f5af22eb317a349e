// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/contract_code.hpp"

#include <gtest/gtest.h>

namespace hanse::client {
namespace {

TEST(ContractCode, ReadsWhatCompilersWrite) {
  for (const char* text : {"6001", "0x6001\n", R"({"bytecode":"0x6001"})", R"({"bytecode":{"object":"6001"},"abi":[]})",
                           R"({"abi":[],"evm":{"bytecode":{"object":"6001"}}})"}) {
    const auto contract = parse_contract_code(text);
    ASSERT_TRUE(contract.has_value()) << text << contract.error().text;
    EXPECT_EQ(contract->init_code, (Bytes{0x60, 0x01}));
  }
  EXPECT_EQ(parse_contract_code(R"({"bytecode":"6001","abi":[{"type":"fallback"}]})")->abi, R"([{"type":"fallback"}])");
}

TEST(ContractCode, KnowsWhatItsConstructorTakes) {
  const auto types = [](const std::string& abi) {
    return parse_contract_code(R"({"bytecode":"6001","abi":)" + abi + "}")->constructor;
  };
  EXPECT_EQ(types(R"([{"type":"function","name":"f"},{"type":"constructor","inputs":[{"type":"string"},
    {"type":"tuple[2]","components":[{"type":"uint8"},{"type":"tuple","components":[{"type":"bool"}]}]}]}])"),
            "(string,(uint8,(bool))[2])");
  EXPECT_EQ(types("[]"), "()");
  EXPECT_EQ(types(R"("none")"), "()");
  EXPECT_EQ(parse_contract_code("6001")->constructor, "()");
}

TEST(ContractCode, ReadsOneOfSeveralContracts) {
  constexpr std::string_view kOutputs[] = {
      R"({"contracts":{"a.sol:I":{"abi":[],"bin":""},"a.sol:T":{"abi":[],"bin":"6001"}},"version":"0.8"})",
      R"({"contracts":{"a.sol":{"I":{"abi":[],"evm":{"bytecode":{"object":""}}},"T":{"abi":[],"evm":{"bytecode":{"object":"6001"}}}}}})",
      R"({"id":"1","output":{"contracts":{"a.sol":{"T":{"abi":[],"evm":{"bytecode":{"object":"6001"}}}}}}})",
  };
  for (const std::string_view text : kOutputs)
    for (const char* name : {"", "T", "a.sol:T"}) {
      const auto contract = parse_contract_code(text, name);
      ASSERT_TRUE(contract) << text << contract.error().text;
      EXPECT_EQ(contract->init_code, (Bytes{0x60, 0x01}));
      EXPECT_EQ(contract->abi, "[]");
    }
  constexpr std::string_view kTwo =
      R"({"contracts":{"a.sol:T":{"bin":"6001"},"b.sol:T":{"bin":"6002"},"b.sol:U":{"bin":"6003"}}})";
  EXPECT_EQ(parse_contract_code(kTwo, "U")->init_code, (Bytes{0x60, 0x03}));
  EXPECT_EQ(parse_contract_code(kTwo, "b.sol:T")->init_code, (Bytes{0x60, 0x02}));
  EXPECT_EQ(parse_contract_code(kTwo).error().text,
            "found several contracts; choose one with --contract: a.sol:T, b.sol:T, b.sol:U");
  EXPECT_EQ(parse_contract_code(kTwo, "T").error().code, Code::not_found);
  EXPECT_EQ(parse_contract_code(kTwo, "V").error().text,
            "contract V not found; choose one with --contract: a.sol:T, b.sol:T, b.sol:U");
}

TEST(ContractCode, RepeatsWhatTheCompilerRefused) {
  const auto refused = parse_contract_code(
      R"({"errors":[{"severity":"warning","message":"old"},{"severity":"error","message":"no such type"}]})");
  EXPECT_EQ(refused.error().text, "compilation failed: no such type");
  EXPECT_NE(parse_contract_code("======= a.sol:T =======\nBinary:\n6001\n").error().text.find("--combined-json"),
            std::string::npos);
  EXPECT_NE(parse_contract_code("{\n\"abi\":\n}").error().text.find("line 3"), std::string::npos);
}

TEST(ContractCode, NamesWhatIsWrong) {
  for (const char* text : {"", "  ", "0x", "60 01", "{", "{}", R"({"bytecode":7})", R"({"bytecode":""})"})
    EXPECT_EQ(parse_contract_code(text).error().code, Code::bad_encoding) << text;
  EXPECT_NE(parse_contract_code("6001__$1234$__").error().text.find("librar"), std::string::npos);
}

}  // namespace
}  // namespace hanse::client
