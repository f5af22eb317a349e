// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/traffic.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

namespace hanse::bench {
namespace {

constexpr std::size_t kDraws = 100'000;

// Allows four standard deviations.
void expect_share(const std::vector<std::uint64_t>& targets, std::uint64_t target, double share) {
  const double expected = share * kDraws;
  EXPECT_NEAR(static_cast<double>(std::ranges::count(targets, target)), expected, 4 * std::sqrt(expected)) << target;
}

TEST(Traffic, ZipfTargetsFollowTheHarmonicSeries) {
  for (const std::uint64_t accounts : {1u, 5u, 1'000'000u}) {
    double harmonic = 0;
    for (std::uint64_t rank = 1; rank <= accounts; ++rank) harmonic += 1 / static_cast<double>(rank);
    const auto targets = choose_targets(Traffic::zipf, accounts, kDraws, 1);
    EXPECT_LT(std::ranges::max(targets), accounts);
    for (std::uint64_t i = 0; i < std::min<std::uint64_t>(accounts, 10); ++i)
      expect_share(targets, i, 1 / (static_cast<double>(i + 1) * harmonic));
  }
}

TEST(Traffic, TransfersReachAllAccountsEqually) {
  const auto targets = choose_targets(Traffic::erc20, 10, kDraws, 1);
  for (std::uint64_t i = 0; i < 10; ++i) expect_share(targets, i, 0.1);
}

TEST(Traffic, SwapsReachAllPoolsEqually) {
  const auto targets = choose_targets(Traffic::swap, 1'000, kDraws, 1);
  for (std::uint64_t i = 0; i < kPoolCount; ++i) expect_share(targets, i, 1.0 / kPoolCount);
}

TEST(Traffic, TheSeedDeterminesTheTargets) {
  EXPECT_EQ(choose_targets(Traffic::erc20, 1'000, 20, 1), choose_targets(Traffic::erc20, 1'000, 20, 1));
  EXPECT_NE(choose_targets(Traffic::erc20, 1'000, 20, 1), choose_targets(Traffic::erc20, 1'000, 20, 2));
}

TEST(Traffic, ASwapPaysTheFee) {
  const Reserves after = reserves_after({kSwapAmount, 1'997}, 1);
  EXPECT_EQ(after.base, 2 * kSwapAmount);
  EXPECT_EQ(after.quote, 1'000u);
}

}  // namespace
}  // namespace hanse::bench
