// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/clean_text.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "base/text_encoding.hpp"

namespace hanse {

TEST(CleanText, ReplacesEachMaximalInvalidSequence) {
  EXPECT_EQ(clean_text(std::string_view("a\0z", 3)), "a\uFFFDz");
  EXPECT_EQ(clean_text("\xf0\x9f\x98z"), "\uFFFDz");
  EXPECT_EQ(clean_text("\xed\xa0\x80"), "\uFFFD\uFFFD\uFFFD");
  EXPECT_EQ(clean_text("\xc0\x80"), "\uFFFD\uFFFD");
  EXPECT_EQ(clean_text("\xe4\xb8"), "\uFFFD");
  EXPECT_EQ(clean_text("é中\U0010FFFF"), "é中\U0010FFFF");
}

TEST(CleanText, AgreesWithTheUtf8Validator) {
  Prng random(1);
  for (int round = 0; round < 100'000; ++round) {
    std::string bytes(random.below(5), ' ');
    for (char& byte : bytes) byte = static_cast<char>(0x78 + random.below(0x80));
    ASSERT_EQ(is_clean_text(bytes), is_utf8(bytes));
    ASSERT_TRUE(is_utf8(clean_text(bytes)));
  }
}

}  // namespace hanse
