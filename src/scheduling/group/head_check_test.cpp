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
  void report(std::uint8_t sealer, BlockNumber voted) {
    check.add_report(NodeId{{sealer}}, {voted, now + clock_ahead_ms}, head, now);
  }
  bool is_current() const { return check.age(config, head, now).is_current(); }

  GroupConfig config;
  HeadCheck check;
  BlockNumber head = 5;
  TimeMs now = 10'000'000;
  TimeMs clock_ahead_ms = 0;
};

TEST_F(CurrentHead, NeedsRecentReportsOfAWeightThatBlocksAQuorum) {
  report(1, 5);
  report(9, 5);
  EXPECT_FALSE(is_current());
  report(2, 6);
  EXPECT_FALSE(is_current());
  head = 6;
  EXPECT_TRUE(is_current());
  now += HeadAge::kCurrentMsMax;
  EXPECT_FALSE(is_current());
}

TEST_F(CurrentHead, StaysCurrentWhileItFollowsReportsThatAreAlwaysAhead) {
  for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
  for (int step = 0; step < 1'000; ++step, ++head, now += 50) {
    for (const std::uint8_t sealer : {1, 2}) report(sealer, head + 3);
    ASSERT_TRUE(is_current()) << step;
  }
  const TimeMs stopped_ms = now;
  for (BlockNumber voted = head + 1; now < stopped_ms + HeadAge::kCurrentMsMax; now += 50)
    for (const std::uint8_t sealer : {1, 2}) report(sealer, voted += 3);
  EXPECT_FALSE(is_current());
}

TEST_F(CurrentHead, AQuorumIsAsOldAsItsOldestReport) {
  for (const std::uint8_t sealer : {1, 2}) {
    report(sealer, head);
    now += 100;
  }
  EXPECT_EQ(check.age(config, head, now).trusted_ms, 200);
  EXPECT_EQ(check.age(config, head, now).quorum_ms, std::nullopt);
  report(3, head);
  EXPECT_EQ(check.age(config, head, now).trusted_ms, 100);
  EXPECT_EQ(check.age(config, head, now).after(5).quorum_ms, 205);
}

TEST_F(CurrentHead, ReportsThatWaitedInABufferKeepTheirAge) {
  for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
  now += 60'000;
  clock_ahead_ms = -58'000;
  for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
  EXPECT_FALSE(is_current());
  clock_ahead_ms = 0;
  for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
  EXPECT_TRUE(is_current());
}

TEST_F(CurrentHead, RecoversWithinThreeReportsFromAChangeOfTheSealersClocks) {
  for (const TimeMs ahead_ms : {0, -3'600'000, 3'600'000, 0}) {
    clock_ahead_ms = ahead_ms;
    for (int round = 0; round < 3; ++round, now += 2'000)
      for (const std::uint8_t sealer : {1, 2}) report(sealer, head);
    EXPECT_TRUE(is_current()) << ahead_ms;
  }
}

}  // namespace
}  // namespace hanse::group
