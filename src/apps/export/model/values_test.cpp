// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/model/values.hpp"

#include <gtest/gtest.h>

namespace hanse::exporter {
namespace {

TEST(Timestamp, RoundTripsAcrossItsRange) {
  const std::pair<std::int64_t, std::string> cases[] = {{0, "1970-01-01T00:00:00.000Z"},
                                                        {951'782'400'007, "2000-02-29T00:00:00.007Z"},
                                                        {kTimestampMsMax, "9999-12-31T23:59:59.999Z"}};
  for (const auto& [time_ms, expected] : cases) {
    std::string text;
    append_timestamp(text, time_ms);
    EXPECT_EQ(text, expected);
    EXPECT_EQ(parse_timestamp(expected), time_ms);
  }
}

TEST(Timestamp, RejectsOtherText) {
  for (const char* text : {"", "2001-02-29T00:00:00.000Z", "2001-01-01T24:00:00.000Z", "1969-12-31T23:59:59.999Z"})
    EXPECT_FALSE(parse_timestamp(text)) << text;
}

}  // namespace
}  // namespace hanse::exporter
