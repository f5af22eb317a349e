// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/abi_view.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "codec/abi.hpp"

namespace hanse::abi {
namespace {

Type parameters(const std::string& text) { return parse_declarations("function f(" + text + ")").value()[0].inputs; }

TEST(AbiType, ParsesHumanReadableDeclarations) {
  const auto parsed = parse_declarations(R"(
      constructor(uint x) payable; error No(uint why)  // skipped
      event Paid(address payable indexed to, tuple(uint a, bytes[2] b)[] items) anonymous
      function get(string calldata key)
          external view returns (int, ufixed128x18 rate);)")
                          .value();
  ASSERT_EQ(parsed.size(), 2U);
  EXPECT_EQ(parsed[0].layout(), "event Paid(address indexed,(uint256,bytes[2])[]) anonymous");
  EXPECT_EQ(parsed[0].inputs.children[1].name, "items");
  EXPECT_EQ(parsed[1].layout(), "function get(string) returns (int256,ufixed128x18)");
  EXPECT_TRUE(parsed[1].is_read_only);
}

TEST(AbiType, RejectsMalformedAndUnboundedTypes) {
  for (const char* text : {"uint7", "uint264", "bytes33", "bytes0", "Order", "uint[0]", "uint[", "uint[01]", "()",
                           "()[]", "uint,", "uint a b", "uint[4294967295][4294967295]",
                           "bool[][][][][][][][][][][][][][][][]", "int indexed,int indexed,int indexed,int indexed"})
    EXPECT_FALSE(parse_declarations(fmt::format("event E({})", text))) << text;
  EXPECT_FALSE(parse_declarations("event E" + std::string(100'000, '(')));
}

TEST(AbiView, ReadsNestedValuesAndRejectsEveryTruncation) {
  const Type type = parameters("uint8[2],(string,int16)[]");
  const std::string text(32, 'x');
  const std::vector<Value> items{tuple({"", U256(1)}), tuple({text, signed_number(-2)})};
  const Bytes data = encode({U256(3), U256(4), list(items)});
  ASSERT_EQ(validate(type, data).defect, Defect::none);
  EXPECT_EQ(validate(type, data).canonical_size, data.size());
  const View view(type, data);
  EXPECT_EQ(view.item(0).item(1).int64(), 4);
  EXPECT_EQ(as_text(view.item(1).item(1).item(0).bytes()), text);
  EXPECT_EQ(view.item(1).item(1).item(1).int64(), -2);
  for (std::size_t size = 0; size < data.size(); ++size)
    EXPECT_EQ(validate(type, BytesView(data).first(size)).defect, Defect::truncated) << size;
}

TEST(AbiView, RejectsValuesOutOfRange) {
  const std::vector<std::pair<std::string, int>> cases{{"bool", 2},    {"uint8", 256},  {"int8", 128},
                                                       {"int8", -129}, {"address", -1}, {"bytes31", 1}};
  for (const auto& [type, value] : cases)
    EXPECT_EQ(validate(parameters(type), encode({signed_number(value)})).defect, Defect::out_of_range) << type;
}

TEST(AbiView, BoundsAliasedOffsets) {
  const auto aliased = [](std::uint64_t count) {
    Bytes data = encode({U256(32), U256(count)});
    for (std::uint64_t i = 0; i < count; ++i) append(data, U256(32 * count).to_be());
    append(data, U256(3200).to_be());
    data.resize(data.size() + 3200);
    return data;
  };
  EXPECT_EQ(validate(parameters("bytes[]"), aliased(4)).defect, Defect::none);
  EXPECT_EQ(validate(parameters("bytes[]"), aliased(5)).defect, Defect::excessive_aliasing);
}

TEST(AbiView, FormatsDecimalsLikeU256) {
  std::vector<U256> numbers;
  for (U256 power = 1; multiply_by(power, 10);) numbers.push_back(power);
  Prng random(1);
  for (int i = 0; i < 2000; ++i)
    for (std::uint64_t& limb : numbers.emplace_back().limbs)
      limb = random.chance(1, 2) ? 0 : random.next() >> random.below(64);
  DecimalBuffer buffer;
  for (const U256& number : numbers) {
    EXPECT_EQ(format_decimal(number.to_be(), false, buffer), number.to_decimal());
    U256 negated;
    if (subtract_from(negated, number) || negated < number) continue;
    EXPECT_EQ(format_decimal(negated.to_be(), true, buffer), "-" + number.to_decimal());
  }
}

}  // namespace
}  // namespace hanse::abi
