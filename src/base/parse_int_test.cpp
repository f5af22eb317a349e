// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/parse_int.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(ParseInt, AcceptsOnlyAWholeNumberThatFits) {
  EXPECT_EQ(parse_int<std::uint8_t>("0255"), 255);
  EXPECT_EQ(parse_int<std::uint8_t>("fF", 16), 255);
  EXPECT_EQ(parse_int<int>("-1"), -1);
  for (const char* text : {"", "256", "-1", "+1", " 1", "1 ", "0x1", "1.0"})
    EXPECT_FALSE(parse_int<std::uint8_t>(text)) << text;
}

}  // namespace
}  // namespace hanse
