// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/first_store.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

// Returns every set of other consenters, as a bit mask, whose confirmation lets a new Raft store vote at block 0.
std::vector<unsigned> sufficient_sets(unsigned count, unsigned self) {
  constexpr StoreId kStore = 5;
  ChannelConfig config;
  config.consensus = ConsensusKind::raft;
  for (unsigned i = 0; i < count; ++i)
    config.consenters.emplace_back().vote_key.bytes[0] = static_cast<std::uint8_t>(i + 1);
  std::vector<unsigned> sets;
  for (unsigned set = 0; set < 1u << count; ++set) {
    if ((set >> self & 1) != 0) continue;
    Witnesses witnesses(config.consenters[self].vote_key, kStore);
    for (unsigned i = 0; i < count; ++i)
      if ((set >> i & 1) != 0) witnesses.record_response(config.consenters[i].vote_key, {1, kStore, 1}, 0);
    if (witnesses.may_vote(config, 1, false, 60'000)) sets.push_back(set);
  }
  return sets;
}

// A consenter in both sets knows the first store, and so objects to the second.
TEST(FirstStore, AnyTwoSetsThatConfirmARaftConsenterOverlap) {
  for (unsigned count = 2; count <= 7; ++count)
    for (unsigned self = 0; self < count; ++self) {
      const std::vector<unsigned> sets = sufficient_sets(count, self);
      ASSERT_FALSE(sets.empty());
      for (const unsigned first : sets)
        for (const unsigned second : sets) ASSERT_NE(first & second, 0u) << "consenter " << self << " of " << count;
    }
}

TEST(FirstStore, TheFirstTwoOfThreeStartAChannel) {
  EXPECT_EQ(sufficient_sets(3, 0), (std::vector{0b010u, 0b110u}));
  EXPECT_EQ(sufficient_sets(3, 1), (std::vector{0b001u, 0b101u}));
  EXPECT_EQ(sufficient_sets(3, 2), (std::vector{0b011u}));
}

}  // namespace
}  // namespace hanse::fabric
