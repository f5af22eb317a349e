// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/percent_coding.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(PercentCoding, EscapesAllButUnreservedCharacters) {
  EXPECT_EQ(percent_encode("aZ9-._~ +/=\xff"), "aZ9-._~%20%2B%2F%3D%FF");
  EXPECT_EQ(percent_encode("/a b", "/"), "/a%20b");
  EXPECT_EQ(percent_decode("%2f+%2541%FF"), "/+%41\xff");
  EXPECT_TRUE(has_valid_percent_escapes("%2f+%FF"));
}

TEST(PercentCoding, KeepsInvalidEscapes) {
  for (const char* text : {"%", "a%4", "%4g", "%-1", "%0x", "%%"}) {
    EXPECT_EQ(percent_decode(text), text);
    EXPECT_FALSE(has_valid_percent_escapes(text)) << text;
  }
}

}  // namespace
}  // namespace hanse
