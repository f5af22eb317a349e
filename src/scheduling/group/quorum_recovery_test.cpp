// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Half of a group loses its disks: nobody can answer them, until the others state what they know.
#include "scheduling/ordering/quorum_recovery.hpp"

#include <gtest/gtest.h>

#include "scheduling/group/cluster_fixture.hpp"
#include "scheduling/group/restored_parts.hpp"

namespace hanse::group {
namespace {

constexpr std::size_t kLost[] = {2, 3}, kOthers[] = {0, 1};

void write(Cluster::Node& node, Record record) {
  if (!ordering::number_of(record))
    std::erase_if(node.restored.records, [](const Record& old) { return !ordering::number_of(old); });
  node.restored.records.push_back(std::move(record));
}

std::vector<ordering::Statement> make_statements(Cluster& cluster) {
  std::vector<ordering::LostLog> lost;
  for (const std::size_t i : kLost) lost.push_back({node_id(i), 77});
  std::vector<ordering::Statement> out;
  for (const std::size_t i : kOthers) {
    auto promise = ordering::promise_of(replica_start(cluster[i].restored), lost, std::nullopt);
    EXPECT_TRUE(promise) << promise.error().text;
    if (promise->record) write(cluster[i], *promise->record);
    cluster.boot(i);
    out.push_back(std::move(promise->statement));
  }
  return out;
}

void take(Cluster& cluster, std::size_t i, const std::vector<ordering::Statement>& statements) {
  auto recovery = ordering::recovery_of(statements, {node_id(i), 77});
  ASSERT_TRUE(recovery) << recovery.error().text;
  for (auto& claim : recovery->claims) write(cluster[i], std::move(claim.record));
  write(cluster[i], VotesLostRecord{77, recovery->point});
  cluster.boot(i);
}

TEST(QuorumRecovery, AGroupGoesOnAfterHalfOfItLostItsDisks) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, {transfer(1), transfer(2)});
  cluster.tick(500);
  const BlockNumber decided = cluster[0].core->status().decided;
  ASSERT_GT(decided, 0);
  for (const std::size_t i : kLost) cluster.lose_disk(i);
  cluster.submit(0, {transfer(3)});
  cluster.tick(20'000);
  ASSERT_EQ(cluster[0].core->status().decided, decided) << "the group is dead";

  const auto statements = make_statements(cluster);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[0].core->status().view, ordering::kViewStep);
  for (const std::size_t i : kLost) take(cluster, i, statements);
  cluster.submit(0, {transfer(4)});
  cluster.tick(20'000);
  for (std::size_t i = 0; i < 4; ++i) {
    EXPECT_GT(cluster[i].core->status().decided, decided) << i;
    EXPECT_EQ(cluster[i].core->status().decided, cluster[0].core->status().decided) << i;
    EXPECT_EQ(cluster[i].core->status().condition, Condition::voting) << i;
  }
  cluster[0].away = true;  // the group tolerates a failure again
  const BlockNumber before = cluster[1].core->status().decided;
  cluster.submit(1, {transfer(5)});
  cluster.tick(20'000);
  EXPECT_GT(cluster[3].core->status().decided, before);
}

TEST(QuorumRecovery, RecoveredRaftSealersConfirmNoHeadBeforeTheyHaveTheSurvivingLog) {
  Cluster cluster(4);
  choose_consensus(cluster.config().features, ConsensusKind::raft);
  for (std::size_t i = 0; i < 4; ++i) {
    cluster[i].restored.config = cluster.config();
    cluster.boot(i);
  }
  cluster.tick(100);
  cluster.submit(0, {transfer(1)});
  cluster.tick(500);
  for (const std::size_t i : kLost) cluster.lose_disk(i);
  cluster.tick(20'000);
  const auto statements = make_statements(cluster);

  for (const std::size_t i : kOthers) cluster[i].away = true;
  for (const std::size_t i : kLost) take(cluster, i, statements);
  cluster.tick(20'000);
  for (const std::size_t i : kLost) {
    ASSERT_EQ(cluster[i].core->status().condition, Condition::voting) << i;
    EXPECT_FALSE(cluster[i].core->status().head_age.is_current()) << i;
  }

  for (const std::size_t i : kOthers) cluster[i].away = false;
  cluster.tick(20'000);
  for (std::size_t i = 0; i < 4; ++i)
    EXPECT_LT(cluster[i].core->status().head_age.quorum_ms.value_or(20'000), 5'000) << i;
}

}  // namespace
}  // namespace hanse::group
