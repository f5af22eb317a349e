// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/released_wording.hpp"

#include <gtest/gtest.h>

#include "base/uint256.hpp"

namespace hanse {
namespace {

TEST(ReleasedWording, IsRenderedFromTheSameArguments) {
  const auto number = U256::from_quantity("0x");
  ASSERT_FALSE(number);
  EXPECT_EQ(number.error().text, "a hex quantity must have 1 to 64 digits after 0x, got 0");
  EXPECT_EQ(released_text_of(number.error()), "a quantity has 1 to 64 hex digits after 0x, got 0");
}

TEST(ReleasedWording, DoesNotTranslateArguments) {
  const Error error = fail(Code::refused, "{}", "unknown wire type").error();
  EXPECT_EQ(released_text_of(error), "unknown wire type");
}

TEST(ReleasedWording, SurvivesNesting) {
  const Error inner = fail(Code::refused, "must be a number from 1 to {}", 9).error();
  const Error error = wrap_error(inner, "{}; put comments on a separate line");
  EXPECT_EQ(error.text, "must be a number from 1 to 9; put comments on a separate line");
  EXPECT_EQ(released_text_of(error), "is a number from 1 to 9; a comment needs a line of its own");
}

}  // namespace
}  // namespace hanse
