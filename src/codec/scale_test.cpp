// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/scale.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::scale {
namespace {

TEST(Scale, EncodesLengthsInTheShortestForm) {
  const std::pair<std::size_t, std::string_view> vectors[] = {
      {0, "00"}, {63, "fc"}, {64, "0101"}, {16383, "fdff"}, {16384, "02000100"}, {(1U << 30) - 1, "feffffff"}};
  for (const auto& [length, expected] : vectors) {
    Bytes encoded;
    append_compact(encoded, length);
    EXPECT_EQ(to_hex(encoded), expected);
    BytesView input = encoded;
    EXPECT_EQ(read_compact(input), length);
    EXPECT_TRUE(input.empty());
  }
}

TEST(Scale, RejectsTruncatedAndOverlongStrings) {
  for (const auto* text : {"", "01", "0861", "0100", "02000000", "0300000000000000"}) {
    const Bytes encoded = from_hex(text).value();
    BytesView input = encoded;
    EXPECT_FALSE(read_bytes(input)) << text;
  }
}

}  // namespace
}  // namespace hanse::scale
