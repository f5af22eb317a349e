// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/abi_json.hpp"

#include <gtest/gtest.h>

namespace hanse::liquid {
namespace {

TEST(AbiJson, ReadsFunctionsAndIgnoresOtherEntries) {
  const auto abi = parse_abi(R"( [
    {"type": "event", "name": "E", "inputs": [], "extra": [-1.5e+3, 0, true, {"a": "\"\u00e4"}]},
    {"type": "constructor", "name": null, "inputs": [{"type": "string"}]},
    {"name": "f", "inputs": [{"components": [{"type": "bool"}, {"type": "bytes"}], "type": "tuple[2][]"}]},
    {"type": "function", "name": "g", "inputs": [null], "outputs": [{"type": "enum"}, {"type": "int8"}]}] )");
  EXPECT_EQ(abi.value().constructor_inputs, "(string)");
  const std::vector<AbiFunction> expected = {{"f", "((bool,bytes)[2][])", "()"}, {"g", "()", "(enum,int8)"}};
  EXPECT_EQ(abi.value().functions, expected);
}

TEST(AbiJson, RejectsMalformedEntries) {
  for (const auto* text :
       {" ", "{}", "[", "[]x", "[1]", "[{}]", R"([{"name":"f"},])", R"([{"name":1}])", R"([{"name":"f","name":"g"}])",
        R"([{"name":"f","inputs":[{}]}])", R"([{"type":"constructor"},{"type":"constructor"}])"})
    EXPECT_FALSE(parse_abi(text)) << text;
}

TEST(AbiJson, ValidatesValuesThatItIgnores) {
  const auto parse_with = [](const std::string& value) { return parse_abi(R"([{"name":"f","x":)" + value + "}]"); };
  for (const auto* value : {"", "01", "1.", "1e", "-", "tru", "[1 2]", "{1:2}", "\"\n\"", R"("\x")", R"("\u12")", "\""})
    EXPECT_FALSE(parse_with(value)) << value;
  EXPECT_TRUE(parse_with(std::string(38, '[') + std::string(38, ']')));
  EXPECT_FALSE(parse_with(std::string(39, '[') + std::string(39, ']')));
}

TEST(AbiJson, LimitsTheSize) {
  EXPECT_TRUE(parse_abi("[]" + std::string(kAbiSizeMax - 2, ' ')));
  EXPECT_FALSE(parse_abi("[]" + std::string(kAbiSizeMax - 1, ' ')));
}

}  // namespace
}  // namespace hanse::liquid
