// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/cluster_fixture.hpp"
#include "scheduling/group/startup_check.hpp"

namespace hanse::group {
namespace {

void add_blocks(Cluster& cluster, std::uint64_t first, std::uint64_t count) {
  cluster.tick(10);  // A core that has had no tick would date the transaction 1970, and let it expire.
  for (std::uint64_t i = first; i < first + count; ++i) {
    cluster.submit(0, {transfer(i)});
    cluster.tick(1'000);
  }
}

void roll_back(Cluster& cluster, std::size_t node, Restored copy) {
  copy.may_be_copy = true;
  cluster[node].restored = std::move(copy);
  cluster.boot(node);
}

TEST(RecoveryBlocks, LetTwoSealersOfAnIdleGroupLoseTheirDisksInTurn) {
  Cluster cluster(4);
  add_blocks(cluster, 0, 2);
  for (const std::size_t node : {3, 2}) {
    const BlockNumber before = cluster[0].restored.head.number;
    cluster.lose_disk(node);
    cluster.tick(20'000);
    EXPECT_EQ(cluster[node].core->status().condition, Condition::voting);
    EXPECT_EQ(cluster[0].restored.head.number, before + 17);
  }
}

TEST(RecoveryBlocks, AreNotProposedWhileAConnectedSealerWouldRejectThem) {
  Cluster cluster(7);
  cluster.disable_recovery_blocks(0);
  add_blocks(cluster, 0, 2);
  cluster.lose_disk(3);
  cluster.tick(20'000);
  EXPECT_EQ(cluster[1].restored.head.number, 2);
  EXPECT_EQ(cluster[1].core->status().view, 0u);
}

TEST(RecoveryBlocks, AreLimitedAndOnlyForSealers) {
  for (const std::size_t asking : {3, 4}) {
    Cluster cluster(4, 1);
    cluster.tick(100);
    const SyncStatus status{.silent = true, .recovery_block = 1'000'000};
    for (std::size_t i = 0; i < 4; ++i) cluster.tell(i, PeerReceived{node_id(i == asking ? 2 : asking), status});
    cluster.tick(30'000);
    EXPECT_EQ(cluster[0].restored.head.number, asking == 3 ? 24 : 0);
  }
}

TEST(StartupCheck, ARolledBackSoleSealerFetchesItsBlocksBeforeItProposes) {
  Cluster cluster(1, 1);
  add_blocks(cluster, 0, 1);
  const Restored copy = cluster[0].restored;
  add_blocks(cluster, 1, 3);
  ASSERT_EQ(cluster[1].restored.head.number, 4);
  roll_back(cluster, 0, copy);
  add_blocks(cluster, 10, 1);
  EXPECT_TRUE(cluster[0].core->status().startup_target);
  cluster.tick(StartupCheck::kListenMs);
  EXPECT_EQ(cluster[0].restored.head.number, 5);
  EXPECT_EQ(cluster[0].restored.head.header, cluster[1].restored.head.header);
}

TEST(StartupCheck, ASoleSealerKeepsWaitingForBlocksThatAnUnknownNodeReported) {
  Cluster cluster(1);
  roll_back(cluster, 0, cluster[0].restored);
  cluster.tick(StartupCheck::kListenMs - 1'000);
  cluster.hear_status(0, 9, 7, 1, 0);
  add_blocks(cluster, 0, 1);
  cluster.tick(60'000);
  EXPECT_EQ(cluster[0].restored.head.number, 0);
  EXPECT_EQ(cluster[0].core->status().startup_target, 7);
}

TEST(StartupCheck, ListensOnlyWhileTheHostCanAcceptPeers) {
  Cluster cluster(1);
  roll_back(cluster, 0, cluster[0].restored);
  cluster[0].misses_peers = true;
  add_blocks(cluster, 0, 1);
  cluster.tick(60'000);
  cluster[0].misses_peers = false;
  cluster.tick(StartupCheck::kListenMs - 1'000);
  EXPECT_EQ(cluster[0].restored.head.number, 0);
  cluster.tick(2'000);
  EXPECT_EQ(cluster[0].restored.head.number, 1);
}

TEST(StartupCheck, AFalseReportOnlyDelaysAnOrdinaryRestart) {
  Cluster cluster(1, 1);
  cluster[1].away = true;
  cluster.hear_status(0, 1, 1'000, 0, 0);
  add_blocks(cluster, 0, 1);
  EXPECT_EQ(cluster[0].restored.head.number, 0);
  cluster.tick(StartupCheck::kFetchMs);
  EXPECT_EQ(cluster[0].restored.head.number, 1);
}

TEST(StartupCheck, AQuorumThatWasRolledBackWaitsForAnObserver) {
  Cluster cluster(4, 1);
  add_blocks(cluster, 0, 1);
  std::vector<Restored> copies;
  copies.reserve(4);
  for (std::size_t i = 0; i < 4; ++i) copies.push_back(cluster[i].restored);
  add_blocks(cluster, 1, 3);
  cluster[4].away = true;
  for (std::size_t i = 0; i < 4; ++i) roll_back(cluster, i, copies[i]);
  add_blocks(cluster, 10, 1);
  cluster[4].away = false;
  cluster.tick(20'000);
  for (BlockNumber number = 1; number <= 4; ++number)
    EXPECT_EQ(cluster[0].ledger[number].certificate.header, cluster[4].ledger[number].certificate.header);
  EXPECT_EQ(cluster[0].restored.head.header, cluster[4].restored.head.header);
}

TEST(StartupCheck, EndsWhenARunningSealerReports) {
  Cluster cluster(4);
  cluster.tick(100);
  roll_back(cluster, 3, cluster[3].restored);
  cluster.tick(2'100);
  EXPECT_FALSE(cluster[3].core->status().startup_target);
}

TEST(StartupCheck, AFalseReportDoesNotHaltAGroupThatToleratesByzantineSealers) {
  Cluster cluster(4);
  cluster[3].away = true;
  for (std::size_t i = 0; i < 3; ++i) roll_back(cluster, i, cluster[i].restored);
  for (std::size_t i = 0; i < 3; ++i) cluster.hear_status(i, 3, 1'000, 0, 0);
  add_blocks(cluster, 0, 1);
  cluster.tick(StartupCheck::kFetchMs + 3'000);
  EXPECT_EQ(cluster[0].restored.head.number, 1);
}

}  // namespace
}  // namespace hanse::group
