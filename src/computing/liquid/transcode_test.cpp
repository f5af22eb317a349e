// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/transcode.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "base/prng.hpp"
#include "codec/abi.hpp"
#include "codec/scale.hpp"
#include "computing/liquid/types.hpp"

namespace hanse::liquid {
namespace {

Bytes hex(std::string_view text) { return from_hex(text).value(); }

TEST(Transcode, MatchesVectorsInBothDirections) {
  const std::tuple<std::string_view, std::string, Bytes> vectors[] = {
      {"()", "", {}},
      {"(string,uint128)", "14616c696365e803" + std::string(28, '0'), abi::encode({"alice", U256(1000)})},
      {"(bool,int24)", "01feffff", abi::encode({U256(1), abi::signed_number(-2)})},
      {"(uint256)", std::string(60, '0') + "03e8", abi::encode({U256(1000)})},
      {"(int136)", std::string(62, 'f') + "fe", abi::encode({abi::signed_number(-2)})},
      {"(address)", std::string(36, '0') + "1002", abi::encode({U256(0x1002)})},
      {"(bytes2)", "abcd", hex("abcd" + std::string(60, '0'))},
      {"((uint8,uint16[2]),bytes)", "010200030000", abi::encode({U256(1), U256(2), U256(3), ""})},
      {"(string[2],bool[])", "0461046200", abi::encode({abi::tuple({"a", "b"}), abi::list({})})}};
  for (const auto& [types, scale, abi] : vectors) {
    EXPECT_EQ(to_abi(types, hex(scale)).value(), abi) << types;
    EXPECT_EQ(to_hex(to_scale(types, abi).value()), scale) << types;
  }
}

TEST(Transcode, RejectsInvalidData) {
  EXPECT_FALSE(to_abi("(bool)", hex("02")));
  EXPECT_FALSE(to_abi("(uint8)", hex("0000")));
  EXPECT_FALSE(to_abi("(uint136)", Bytes(32, 1)));
  EXPECT_FALSE(to_abi("(uint8[])", hex("feffffff")));
  for (const auto* types : {"(bool)", "(uint8)", "(int16)", "(bytes30)", "(string)", "(bool[])", "(uint256[2])"})
    EXPECT_FALSE(to_scale(types, abi::encode({U256(0x8000)}))) << types;
  EXPECT_FALSE(to_scale("(address)", Bytes(32, 1)));
  EXPECT_FALSE(to_scale("(bytes)", abi::encode({U256(32), U256(33), U256(0)})));
}

TEST(Transcode, RejectsInvalidTypes) {
  for (const auto* types : {"", "bool", "(bool", "(bool)[]", "(bool,)", "(())", "(bool[0])", "(bool[01])", "(uint)",
                            "(uint7)", "(int264)", "(bytes33)", "(enum)", "(bool[524289])", "(bool[65536][65536])"})
    EXPECT_FALSE(parse_types(types)) << types;
  EXPECT_TRUE(parse_types(std::string(16, '(') + "bool" + std::string(16, ')')));
  EXPECT_FALSE(parse_types(std::string(16, '(') + "bool[]" + std::string(16, ')')));
  EXPECT_FALSE(parse_types(std::string(17, '(') + "bool" + std::string(17, ')')));
}

TEST(Transcode, ChargesForEachCharacterValueAndOutputByte) {
  std::uint64_t gas_used = 0;
  const ConversionHooks hooks{.charge = [&](std::uint64_t gas) {
    gas_used += gas;
    return Result<void>();
  }};
  const Bytes abi = to_abi("(uint8[])", hex("080102"), hooks).value();
  EXPECT_EQ(std::exchange(gas_used, 0), 3U * (9 + 3 + 128));
  ASSERT_TRUE(to_scale("(uint8[])", abi, hooks));
  EXPECT_EQ(gas_used, 3U * (9 + 3 + 3));
}

TEST(Transcode, BoundsTheOutputOfOverlappingOffsets) {
  constexpr std::size_t kCount = 1000;
  Bytes data = abi::encode({U256(32), U256(kCount)});
  for (std::size_t i = 0; i <= kCount; ++i) append(data, U256(32 * kCount).to_be());
  data.resize(data.size() + 32 * kCount);
  const auto result = to_scale("(bytes[])", data);
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Code::too_large);
}

TEST(Transcode, FindsANestedArgument) {
  const Bytes data = hex("046107046201");
  const auto find = [&](std::initializer_list<std::uint64_t> path) {
    return find_argument("(string,(uint8,string),bool)", data, path);
  };
  EXPECT_EQ(to_hex(find({1, 1}).value()), "0462");
  EXPECT_EQ(to_hex(find({2}).value()), "01");
  EXPECT_FALSE(find({3}));
  EXPECT_FALSE(find({0, 0}));
}

// A value in both encodings. The ABI side is encoded by codec/abi, independently of the transcoder.
struct Sample {
  std::string type;
  Bytes scale;
  std::vector<abi::Value> heads;
  bool is_dynamic = false;
};

Sample random_scalar(Prng& shape, Prng& values) {
  const bool is_bytes = shape.chance(1, 3);
  Bytes bytes(is_bytes ? values.below(70) : shape.between(1, 32));
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(values.next());
  if (is_bytes) {
    const Bytes encoded = abi::encode({as_text(bytes)});
    Sample sample{"bytes", {}, {abi::Tail{to_bytes(BytesView(encoded).subspan(32))}}, true};
    scale::append_bytes(sample.scale, bytes);
    return sample;
  }
  const bool is_signed = shape.chance(1, 2);
  Bytes word(32 - bytes.size(), is_signed && bytes[0] >= 0x80 ? 0xff : 0);
  append(word, bytes);
  std::ranges::reverse(bytes);
  return {fmt::format("{}int{}", is_signed ? "" : "u", 8 * bytes.size()),
          bytes.size() > 16 ? word : bytes,
          {U256::from_be(word)}};
}

// Equal seeds give equal types.
Sample random_sample(std::uint64_t type_seed, Prng& values, int depth) {
  Prng shape(type_seed);
  if (depth == 0 || shape.chance(1, 4)) return random_scalar(shape, values);
  const bool is_tuple = shape.chance(1, 3);
  const bool is_list = !is_tuple && shape.chance(1, 2);
  const std::uint64_t item_seed = shape.next();
  const std::size_t count = (is_list ? values : shape).between(1, 3);
  Sample sample{.is_dynamic = is_list};
  if (is_list) scale::append_compact(sample.scale, count);
  std::vector<std::string> types;
  for (std::size_t i = 0; i < count; ++i) {
    const Sample item = random_sample(is_tuple ? shape.next() : item_seed, values, depth - 1);
    types.push_back(item.type);
    append(sample.scale, item.scale);
    sample.heads.insert(sample.heads.end(), item.heads.begin(), item.heads.end());
    sample.is_dynamic |= item.is_dynamic;
  }
  sample.type = is_tuple ? fmt::format("({})", fmt::join(types, ","))
                         : fmt::format("{}[{}]", types[0], is_list ? "" : std::to_string(count));
  if (!sample.is_dynamic) return sample;
  Bytes tail = is_list ? to_bytes(U256(count).to_be()) : Bytes();
  append(tail, abi::encode(sample.heads));
  sample.heads = {abi::Tail{tail}};
  return sample;
}

TEST(Transcode, AgreesWithTheAbiEncoderOnRandomValues) {
  for (std::uint64_t seed = 0; seed < 2000; ++seed) {
    Prng values(~seed);
    const Sample sample = random_sample(seed, values, 4);
    const std::string types = "(" + sample.type + ")";
    SCOPED_TRACE(fmt::format("seed {}: {}", seed, types));
    Bytes abi = abi::encode(sample.heads);
    ASSERT_EQ(to_abi(types, sample.scale).value(), abi);
    ASSERT_EQ(to_scale(types, abi).value(), sample.scale);
    ASSERT_FALSE(to_abi(types, BytesView(sample.scale).first(values.below(sample.scale.size()))));
    abi[values.below(abi.size()) | 31] = static_cast<std::uint8_t>(values.next());
    const auto mutated = to_scale(types, abi);
    if (!mutated) continue;
    ASSERT_EQ(to_scale(types, to_abi(types, *mutated).value()).value(), *mutated);
  }
}

}  // namespace
}  // namespace hanse::liquid
