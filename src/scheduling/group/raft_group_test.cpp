// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

// Node 0 leads.
Cluster three_under_raft(std::size_t observers = 0) {
  Cluster cluster(3, observers);
  choose_consensus(cluster.config().features, ConsensusKind::raft);
  for (std::size_t i = 0; i < 3 + observers; ++i) {
    cluster[i].restored.config = cluster.config();
    cluster.boot(i);
  }
  cluster.tick(100);
  return cluster;
}

TEST(RaftGroup, ABusyLeaderGetsWhatOnlyAFollowerHolds) {
  Cluster cluster = three_under_raft();
  cluster[1].bodies[transfer(0).hash] = transfer(0);
  cluster.hear_of(1, 2, {transfer(0)});
  for (std::uint64_t i = 1; i <= 50; ++i) {
    cluster.submit(0, {transfer(i)});
    cluster.tick(10);
  }
  EXPECT_EQ(cluster[1].core->status().pending, 0u);
  EXPECT_EQ(cluster[1].core->status().view, 1u);
}

TEST(RaftGroup, ASealerThatLostAllNoticesItAndVotesAgainInALaterTerm) {
  Cluster cluster = three_under_raft();
  cluster.submit(0, {transfer(1)});
  cluster.tick(500);
  cluster.lose_all(2);
  cluster.tick(5'000);
  EXPECT_EQ(cluster[2].core->status().view, 2u);
  cluster[0].away = true;
  cluster.submit(2, {transfer(2)});
  cluster.tick(1'000);
  EXPECT_EQ(cluster[2].core->status().decided, 2);
}

TEST(RaftGroup, ABlankDiskGivesNoVoteBeforeItHasSeenTheBlocks) {
  Cluster cluster = three_under_raft();
  cluster.lose_all(2);
  cluster.hear(2, 1, raft::VoteRequest{0, 2, false, {1, 5}, 5});
  EXPECT_EQ(cluster[2].votes_sent, 0);
  cluster.boot(2);
  cluster.hear(2, 1, raft::VoteRequest{0, 2, false, {1, 5}, 5});
  EXPECT_EQ(cluster[2].votes_sent, 0);
  cluster.hear(2, 1, raft::VoteRequest{0, 2, false, {1, 0}, 0});
  EXPECT_EQ(cluster[2].votes_sent, 1) << "in a new group it does";
}

TEST(RaftGroup, ALeaderWhoseExecutionHangsGivesWay) {
  Cluster cluster = three_under_raft();
  cluster[0].execution_ms = 1'000'000;
  for (std::uint64_t i = 1; i <= 2; ++i) {
    cluster.submit(1, {transfer(i)});
    cluster.tick(1'500);
  }
  EXPECT_EQ(cluster[1].core->status().decided, 2);
}

TEST(RaftGroup, ALeaderWhoseClockIsADayAheadTakesTheTimeOfTheOthers) {
  Cluster cluster = three_under_raft();
  cluster[0].clock_ahead = 86'400'000;
  cluster.tick(3'000);
  cluster[2].away = true;
  cluster.submit(0, {transfer(1)});
  cluster.tick(3'000);
  ASSERT_EQ(cluster[1].restored.head.number, 1);
  EXPECT_LE(cluster[1].restored.head.time_ms, cluster.now());
}

TEST(RaftGroup, AnObserverThatLostItsDiskMayBecomeASealer) {
  Cluster cluster = three_under_raft(1);
  cluster.lose_disk(3);
  cluster.tick(100);
  cluster.boot(3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::observing);
}

}  // namespace
}  // namespace hanse::group
