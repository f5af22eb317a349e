// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/duration.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(Duration, ReadsWhatPeopleWriteAndWhatItWrites) {
  EXPECT_EQ(parse_duration("90s"), 90);
  EXPECT_EQ(parse_duration("15 M"), 900);
  EXPECT_EQ(parse_duration("1000000d"), 1'000'000 * kDaySeconds);
  EXPECT_EQ(duration_text(2 * kDaySeconds), "2d");
  for (std::int64_t seconds = 1; seconds <= 2 * kDaySeconds; seconds += 7)
    ASSERT_EQ(parse_duration(duration_text(seconds)), seconds);
}

TEST(Duration, RejectsEverythingElse) {
  for (const char* text : {"", "s", "7", "0s", "-1s", "1.5h", "1h30m", "1w", "1000001s", "99999999999999999999d"})
    EXPECT_FALSE(parse_duration(text)) << text;
}

}  // namespace
}  // namespace hanse
