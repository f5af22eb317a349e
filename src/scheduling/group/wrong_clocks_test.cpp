// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

constexpr TimeMs kDayMs = 86'400'000;

Cluster group_under(ConsensusKind kind, std::size_t sealers) {
  Cluster cluster(sealers);
  choose_consensus(cluster.config().features, kind);
  for (std::size_t i = 0; i < sealers; ++i) {
    cluster[i].restored.config = cluster.config();
    cluster.boot(i);
  }
  cluster.tick(100);
  return cluster;
}

void expect_timely_blocks(Cluster& cluster, std::size_t node, BlockNumber count) {
  for (BlockNumber i = 0; i < count; ++i) {
    cluster.submit(node, {transfer(i)});
    cluster.tick(3'000);
  }
  EXPECT_EQ(cluster[node].restored.head.number, count);
  EXPECT_LE(cluster[node].restored.head.time_ms, cluster.now());
}

TEST(WrongClocks, ANodeComparesItsClockWithTheMedianOfItsPeers) {
  Cluster cluster(4);
  cluster.tick(3'000);
  EXPECT_LT(*cluster[0].core->status().clock_ahead_ms, 100);
  const auto says = [&](std::size_t peer, TimeMs ahead) {
    Effects effects;
    cluster[0].core->step(PeerReceived{node_id(peer), SyncStatus{.clock_ms = cluster.now() + ahead}}, effects);
  };
  says(1, 60'000);
  EXPECT_LT(std::abs(*cluster[0].core->status().clock_ahead_ms), 100) << "it is the other one's";
  says(2, 60'000);
  EXPECT_EQ(cluster[0].core->status().clock_ahead_ms, -60'000);
}

TEST(WrongClocks, ACorrectedClockRejectsAProposalThatIsDatedAhead) {
  for (const TimeMs ahead_ms : {TimeMs{0}, kDayMs}) {
    Cluster cluster = group_under(ConsensusKind::pbft, 4);
    cluster[2].clock_ahead = cluster[2].overshoot = kDayMs;
    cluster.tick(100);
    cluster[2].bodies[transfer(0).hash] = transfer(0);
    cluster.hear_of(2, 0, {transfer(0)});
    const Bytes payload = payload_of(std::vector{transfer(0).hash});
    const ProposalHead head{
        0, 1, named("genesis"), cluster.now() + ahead_ms, 1, 0, payload_hash_of(Suite::standard, payload)};
    cluster.hear(2, 1, pbft::PrePrepare{0, {head, payload}});
    EXPECT_EQ(cluster[2].votes_sent, ahead_ms == 0 ? 1 : 0);
  }
}

TEST(WrongClocks, ClocksThatAreWrongOneAtATimeDoNotDateTheChainAhead) {
  Cluster cluster = group_under(ConsensusKind::pbft, 4);
  cluster[1].clock_ahead = cluster[1].overshoot = kDayMs;
  cluster[2].clock_ahead = cluster[2].overshoot = kDayMs;
  cluster[0].clock_ahead = kDayMs;
  expect_timely_blocks(cluster, 3, 5);
  EXPECT_EQ(cluster[3].core->status().view, 0u);
}

TEST(WrongClocks, ARaftLeaderDoesNotUseAClockThatHasJustJumped) {
  Cluster cluster = group_under(ConsensusKind::raft, 3);
  cluster[2].away = true;
  cluster[0].clock_ahead = kDayMs;
  cluster.tick(10);
  expect_timely_blocks(cluster, 0, 2);
}

TEST(WrongClocks, ASoleRaftSealerReplacesAnEntryFromBeforeItsClockWasCorrected) {
  Cluster cluster = group_under(ConsensusKind::raft, 1);
  cluster[0].clock_ahead = kDayMs;
  cluster[0].execution_ms = 100;
  cluster.tick(10);
  cluster.submit(0, {transfer(100)});
  cluster.tick(10);
  cluster[0].overshoot = kDayMs;
  cluster.tick(3'000);
  EXPECT_EQ(cluster[0].restored.head.number, 1);
  EXPECT_LE(cluster[0].restored.head.time_ms, cluster.now());
}

TEST(WrongClocks, AGroupThatNeedsASealerWithASlowClockKeepsDeciding) {
  for (const ConsensusKind kind : {ConsensusKind::pbft, ConsensusKind::raft}) {
    Cluster cluster = group_under(kind, 2);
    cluster[1].overshoot = 600'000;
    cluster.tick(3'000);
    expect_timely_blocks(cluster, 0, 3);
  }
}

TEST(WrongClocks, ALeaderWithASlowClockUsesTheTimeOfTheQuorum) {
  Cluster cluster = group_under(ConsensusKind::raft, 3);
  cluster[0].overshoot = 600'000;
  expect_timely_blocks(cluster, 0, 3);
  EXPECT_GT(cluster[0].restored.head.time_ms, cluster.now() - 6'000);
}

}  // namespace
}  // namespace hanse::group
