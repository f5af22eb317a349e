// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/base64.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(Base64, MatchesKnownVectors) {
  for (const auto& [bytes, text] : {std::pair{"", ""}, {"f", "Zg=="}, {"foobar", "Zm9vYmFy"}, {"\xfb\xff", "+/8="}}) {
    EXPECT_EQ(to_base64(bytes), text);
    EXPECT_EQ(from_base64(text, {true, true}).value(), bytes);
  }
}

TEST(Base64, AppliesTheCallersRules) {
  for (const char* text : {"Zg", "Zg=", "Zh=="}) EXPECT_EQ(from_base64(text).value(), "f");
  EXPECT_FALSE(from_base64("Zg", {.requires_padding = true}));
  EXPECT_FALSE(from_base64("Zh==", {.requires_zero_spare_bits = true}));
  for (const char* text : {"Z", "Zg===", "Z=g=", " Zg=", "Zg\n", "-_8="}) EXPECT_FALSE(from_base64(text)) << text;
}

}  // namespace
}  // namespace hanse
