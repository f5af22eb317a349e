// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/rotation.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "protocol/settings.hpp"

namespace hanse {
namespace {

GroupConfig group_of_sealers(std::uint8_t count) {
  GroupConfig config{.features = Features::newest()};
  for (std::uint8_t i = 0; i < count; ++i) config.sealers.push_back({NodeId{{i}}});
  return config;
}

// A hash stands in for the random value of the entrant.
GroupConfig after_claim(GroupConfig config) {
  rotate(config, Hasher(config.suite).update(rotation_input(config)).update(config.candidates.front().node).finish(),
         0);
  return config;
}

TEST(RotatingCommittee, DrawsByTermWeight) {
  GroupConfig config = group_of_sealers(4);
  config.sealers[3].term_weight = 6;
  begin_rotation(config, {.seats = 1});
  int first = 0;
  for (; config.rotation->round < 4000; ++config.rotation->round)
    first += after_claim(config).candidates.front().term_weight == 6;
  EXPECT_NEAR(first, 3000, 100);
}

// Of the seats given out among 40 sealers, how many in a thousand go to the first `allies`. Those that cheat withhold a
// value exactly when an ally is next in line whose value, unlike their own, draws another ally.
int permille_of_allies(std::uint8_t allies, bool cheat) {
  GroupConfig config = group_of_sealers(40);
  begin_rotation(config, {.seats = 7});
  const auto ally_enters = [&](const GroupConfig& one) { return one.candidates.front().node.bytes[0] < allies; };
  int seats = 0;
  for (int round = 0; round < 10'000; ++round) {
    GroupConfig withheld = config;
    miss_turn(withheld);
    if (cheat && ally_enters(config) && ally_enters(withheld) && !ally_enters(after_claim(config)) &&
        ally_enters(after_claim(withheld)))
      config = withheld;
    seats += ally_enters(config);
    config = after_claim(config);
  }
  return seats / 10;
}

TEST(RotatingCommittee, AlliesLoseSeatsByWithholdingValues) {
  const int honest = permille_of_allies(13, false), cheating = permille_of_allies(13, true);
  EXPECT_NEAR(honest, 325, 15);
  EXPECT_LT(cheating, honest);
  RecordProperty("honest", honest);
  RecordProperty("cheating", cheating);
}

TEST(RotatingCommittee, IsSwitchedOnOnlyWhereItWasAllowed) {
  GroupConfig config = group_of_sealers(5), raft = config;
  ASSERT_TRUE(change_setting(config, kSeatsKey, "3", 5));
  EXPECT_FALSE(change_setting(config, kRotationFlag, "1", 6));
  ASSERT_TRUE(change_setting(config, kAllowRotation, "1", 7) && change_setting(config, kRotationFlag, "1", 8));
  EXPECT_EQ(config.candidates.size(), 2u);
  EXPECT_FALSE(is_rotation_due(config, 1007));
  EXPECT_TRUE(is_rotation_due(config, 1008));
  const std::string key = std::string(kTermWeightKey) + to_hex(NodeId{{4}});
  ASSERT_TRUE(change_setting(config, key, "9", 9));
  EXPECT_EQ(config.candidates.back().term_weight, 9u);
  EXPECT_FALSE(change_setting(config, key, "-1", 9));
  choose_consensus(raft.features, ConsensusKind::raft);
  EXPECT_FALSE(change_setting(raft, kAllowRotation, "1", 7));
}

}  // namespace
}  // namespace hanse
