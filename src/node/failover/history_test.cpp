// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/history.hpp"

#include <gtest/gtest.h>

namespace hanse::failover {
namespace {

// Continues `before` in a new timeline, whose ID is 100 times its term, with `batches` confirmed batches.
Lineage led(Lineage before, std::uint64_t term, std::uint64_t batches) {
  History& history = before.databases.front().second;
  begin_timeline(history, 100 * term, term);
  history.count.written += batches;
  if (batches > 0) history.count.confirmed = history.count.written;
  return before;
}

Lineage unknown_up_to(std::uint64_t term) { return {.databases = {{"g", unknown_history(term)}}}; }
Lineage first_term(std::uint64_t batches) { return led(unknown_up_to(0), 1, batches); }
bool lacks(const Lineage& own, const Lineage& other) { return find_missing(own, report_of(other)).has_value(); }

Lineage with_unconfirmed(Lineage lineage, std::uint64_t batches) {
  lineage.databases.front().second.count.written += batches;
  return lineage;
}

Lineage promoted(Lineage lineage) {
  ++lineage.generation;
  return lineage;
}

TEST(History, AnEarlierCopyLacksLaterBatchesEvenAfterItHasWrittenMore) {
  EXPECT_FALSE(lacks(first_term(5), first_term(5)));
  EXPECT_TRUE(lacks(first_term(4), first_term(5)));
  EXPECT_TRUE(lacks(led(first_term(4), 2, 100), first_term(5)));
  EXPECT_FALSE(lacks(led(first_term(5), 2, 100), first_term(5)));
  EXPECT_TRUE(lacks(led(first_term(5), 3, 100), led(first_term(5), 2, 1)));
}

TEST(History, WhatACrashLosesIsNotMissed) {
  EXPECT_FALSE(lacks(led(first_term(5), 2, 1), with_unconfirmed(first_term(5), 3)));
  EXPECT_FALSE(lacks(first_term(5), led(first_term(5), 2, 0)));
}

TEST(History, TermsOfAnOlderReleaseAndForgottenTermsAreTakenToBeComplete) {
  EXPECT_FALSE(lacks(unknown_up_to(1), first_term(5)));
  EXPECT_TRUE(lacks(unknown_up_to(1), led(first_term(5), 2, 1)));
  Lineage old = first_term(5);
  for (std::uint64_t term = 2; term < 200; ++term) old = led(old, term, 1);
  EXPECT_EQ(old.databases.front().second.timelines.size(), 64u);
  EXPECT_FALSE(lacks(old, first_term(5)));
}

TEST(History, AChannelThatIsJoinedAgainDoesNotLackItsFormerBatches) {
  Lineage joined = unknown_up_to(kEveryTerm);
  begin_timeline(joined.databases.front().second, 7, 1);
  EXPECT_FALSE(lacks(joined, first_term(5)));
  EXPECT_TRUE(lacks(joined, led(first_term(5), 2, 1)));
}

TEST(History, APromotionVoidsOnlyEarlierReports) {
  EXPECT_FALSE(lacks(promoted(first_term(4)), led(first_term(5), 9, 1)));
  EXPECT_TRUE(lacks(promoted(first_term(4)), promoted(first_term(5))));
}

TEST(History, AStandbyThatIsCatchingUpHasOnlyWhatItHasWritten) {
  Lineage behind = led(led(first_term(5), 2, 5), 3, 5);
  behind.databases.front().second.count = {3, 3};
  EXPECT_TRUE(lacks(behind, first_term(4)));
  EXPECT_FALSE(lacks(behind, first_term(3)));
  EXPECT_TRUE(lacks(led(behind, 4, 100), first_term(4)));
  EXPECT_TRUE(lacks(led(behind, 4, 100), led(first_term(5), 2, 1)));
}

TEST(History, TellsWhatACopyWouldDestroy) {
  const Lineage primary = led(first_term(5), 2, 9);
  EXPECT_EQ(loss_of("g", first_term(5), primary), Loss::none);
  EXPECT_EQ(loss_of("g", first_term(5), promoted(primary)), Loss::none);
  EXPECT_EQ(loss_of("g", with_unconfirmed(first_term(5), 1), primary), Loss::unconfirmed);
  EXPECT_EQ(loss_of("g", with_unconfirmed(first_term(5), 1), promoted(primary)), Loss::confirmed);
  EXPECT_EQ(loss_of("g", first_term(6), primary), Loss::confirmed);
  EXPECT_EQ(loss_of("g", unknown_up_to(1), primary), Loss::unconfirmed);
  EXPECT_EQ(loss_of("g", unknown_up_to(1), promoted(primary)), Loss::confirmed);
  EXPECT_EQ(loss_of("g", unknown_up_to(1), {}), Loss::unconfirmed);
  EXPECT_EQ(loss_of("g", first_term(5), {}), Loss::confirmed);
}

}  // namespace
}  // namespace hanse::failover
