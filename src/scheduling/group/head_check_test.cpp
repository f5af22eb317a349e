// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/head_check.hpp"

#include <gtest/gtest.h>

namespace hanse::group {
namespace {

struct CurrentHead : testing::Test {
  CurrentHead() {
    for (std::uint8_t i = 1; i <= 4; ++i) config.sealers.push_back({NodeId{{i}}, 1});
  }
  void report(std::uint8_t sealer, BlockNumber voted) { check.add_report(NodeId{{sealer}}, voted, head, now); }
  bool is_current() const { return check.is_current(config, head, now); }

  GroupConfig config;
  HeadCheck check;
  BlockNumber head = 5;
  TimeMs now = 1'000;
};

TEST_F(CurrentHead, NeedsRecentReportsOfAWeightThatBlocksAQuorum) {
  report(1, 5);
  report(9, 5);
  EXPECT_FALSE(is_current());
  report(2, 6);
  EXPECT_FALSE(is_current());
  head = 6;
  EXPECT_TRUE(is_current());
  now += HeadCheck::kReportValidMs;
  EXPECT_FALSE(is_current());
}

TEST_F(CurrentHead, StaysCurrentWhileItFollowsReportsThatAreAlwaysAhead) {
  for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
  for (int step = 0; step < 1'000; ++step, ++head, now += 50) {
    for (const std::uint8_t sealer : {1, 2}) report(sealer, head + 3);
    ASSERT_TRUE(is_current()) << step;
  }
  const TimeMs stopped_ms = now;
  for (BlockNumber voted = head + 1; now < stopped_ms + HeadCheck::kReportValidMs; now += 50)
    for (const std::uint8_t sealer : {1, 2}) report(sealer, voted += 3);
  EXPECT_FALSE(is_current());
}

}  // namespace
}  // namespace hanse::group
