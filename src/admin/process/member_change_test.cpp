// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/member_change.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

Sealers with_weights(std::initializer_list<Weight> weights) {
  Sealers sealers;
  for (const Weight weight : weights) sealers.push_back({NodeId{{static_cast<std::uint8_t>(sealers.size())}}, weight});
  return sealers;
}
std::set<NodeId> nodes(std::initializer_list<std::uint8_t> numbers) {
  std::set<NodeId> ids;
  for (const std::uint8_t number : numbers) ids.insert(NodeId{{number}});
  return ids;
}

TEST(MemberChange, SaysHowManyMayFail) {
  EXPECT_EQ(change_text(with_weights({1, 1, 1, 1}), with_weights({1, 1, 1, 1, 1}), {}),
            "4 sealers, 1 may fail → 5 sealers, 1 may fail");
  EXPECT_EQ(change_text(with_weights({1, 1}), with_weights({1}), {}),
            "2 sealers, none may fail → 1 sealer, none may fail");
  EXPECT_EQ(may_fail(with_weights({1, 1, 1, 1, 1, 1, 1}), {}), 2u);
  EXPECT_EQ(may_fail(with_weights({3, 1, 1, 1, 1}), {}), 0u) << "the heavy one alone is more than a third";
}

TEST(MemberChange, CountsAsTheKindOfConsensusDoes) {
  const Sealers three = with_weights({1, 1, 1}), six = with_weights({1, 1, 1, 1, 1, 1});
  const Voting raft{ConsensusKind::raft, {}}, rotating{ConsensusKind::rpbft, nodes({0, 1, 2, 3})};
  EXPECT_EQ(may_fail(three, raft), 1u);
  EXPECT_FALSE(standstill(three, nodes({0, 1}), raft));
  EXPECT_TRUE(standstill(six, nodes({0, 1, 2}), raft));
  EXPECT_FALSE(standstill(six, nodes({0, 1, 2}), rotating));
  EXPECT_TRUE(standstill(six, nodes({2, 3, 4, 5}), rotating));
  EXPECT_EQ(change_text(six, three, rotating),
            "6 sealers, 4 working, of which 1 may fail → 3 sealers, 3 working, of which none may fail");
}

TEST(MemberChange, KnowsWhenAGroupWouldStandStill) {
  const Sealers four = with_weights({1, 1, 1, 1});
  EXPECT_FALSE(standstill(four, nodes({0, 1, 2}), {}));
  EXPECT_EQ(standstill(four, nodes({0, 1, 9}), {}),
            "2 of 4 sealers can vote, with a total weight of 2; a quorum needs 3");
  EXPECT_TRUE(standstill(with_weights({5, 1, 1}), nodes({1, 2}), {}));
  EXPECT_TRUE(standstill({}, nodes({1}), {}));
}

}  // namespace
}  // namespace hanse::admin
