// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

// Node 0 leads.
Cluster three_under_raft() {
  Cluster cluster(3);
  choose_consensus(cluster.config().features, ConsensusKind::raft);
  for (std::size_t i = 0; i < 3; ++i) cluster[i].restored.config = cluster.config(), cluster.boot(i);
  cluster.tick(100);
  return cluster;
}

TEST(RaftGroup, ABusyLeaderGetsWhatOnlyAFollowerHolds) {
  Cluster cluster = three_under_raft();
  cluster[1].bodies[transfer(0).hash] = transfer(0);
  cluster.hear_of(1, 2, {transfer(0)});
  for (std::uint64_t i = 1; i <= 50; ++i) cluster.submit(0, {transfer(i)}), cluster.tick(10);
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

}  // namespace
}  // namespace hanse::group
