// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

// Four sealers and an observer. Member i has a backup of block i + 1, and one more block was decided after the last.
class RestoredBackups : public testing::TestWithParam<ConsensusKind> {
 protected:
  static constexpr std::size_t kObserver = 4, kMemberCount = 5;

  RestoredBackups() {
    choose_consensus(cluster_.config().features, GetParam());
    for (std::size_t i = 0; i < kMemberCount; ++i) {
      cluster_[i].restored.config = cluster_.config();
      cluster_.boot(i);
    }
    for (std::size_t i = 0; i < kMemberCount; ++i) {
      submit();
      backups_.push_back({.restored = cluster_[i].restored, .ledger = cluster_[i].ledger});
    }
    submit();
  }

  void submit(TimeMs wait_ms = 3'000) {
    cluster_.submit(0, {transfer(++sent_)});
    cluster_.tick(wait_ms);
  }

  void restore(std::size_t i, bool skips_absent = false) {
    cluster_[i] = {.restored = backups_[i].restored, .ledger = backups_[i].ledger};
    Restored& restored = cluster_[i].restored;
    std::erase_if(restored.records, [](const Record& record) { return !ordering::number_of(record); });
    restored.records.emplace_back(
        VotesLostRecord{7, {}, ordering::RestoredBackup{restored.head.number, 0, skips_absent}});
    cluster_.boot(i);
  }

  void restore_first(std::size_t count, bool skips_absent = false) {
    for (std::size_t i = 0; i < kMemberCount; ++i) cluster_[i].away = true;
    for (std::size_t i = 0; i < count; ++i) restore(i, skips_absent);
  }

  GroupStatus status(std::size_t i) { return cluster_[i].core->status(); }

  void expect_continues_from(std::size_t newest) {
    submit();
    const DecidedHead& head = backups_[newest].restored.head;
    for (std::size_t i = 0; i <= newest; ++i) {
      EXPECT_FALSE(ordering::is_silent(status(i).condition)) << i;
      ASSERT_GT(status(i).decided, head.number) << i;
      EXPECT_EQ(cluster_[i].ledger.at(head.number).certificate.header, head.header) << i;
      EXPECT_GT(cluster_[i].ledger.at(head.number + 1).certificate.view, head.certificate.value().view) << i;
    }
  }

  Cluster cluster_{4, 1};
  std::vector<Cluster::Node> backups_;
  std::uint64_t sent_ = 0;
};

TEST_P(RestoredBackups, ContinueFromTheNewestEvenIfAnObserverHasIt) {
  restore_first(kMemberCount);
  expect_continues_from(kObserver);
}

TEST_P(RestoredBackups, AQuorumOfOlderOnesWaitsForTheLastSealerAlsoAfterARestart) {
  restore_first(3);
  submit(15'000);
  cluster_.boot(1);
  submit(15'000);
  EXPECT_EQ(status(0).decided, 3);
  EXPECT_EQ(status(0).restore_awaits, std::vector{node_id(3)});
  restore(3);
  cluster_.tick(15'000);
  expect_continues_from(3);
}

TEST_P(RestoredBackups, AnAbsentSealerIsSkippedOnRequest) {
  restore_first(3, true);
  cluster_.tick(11'000);
  expect_continues_from(2);
}

TEST_P(RestoredBackups, OneMemberOfAnIntactGroupReturnsAsAfterALostDisk) {
  const BlockNumber before = status(0).decided;
  restore(1);
  cluster_.tick(10'000);
  EXPECT_FALSE(status(1).restore_awaits);
  EXPECT_EQ(status(1).condition, Condition::voting);
  EXPECT_EQ(status(1).decided - before, GetParam() == ConsensusKind::raft ? 0 : 17) << "recovery blocks";
}

TEST_P(RestoredBackups, AnObserverThatLostItsDiskDoesNotStaySilent) {
  cluster_.lose_disk(kObserver);
  for (int i = 0; i < 20; ++i) submit(500);
  EXPECT_EQ(status(kObserver).condition, Condition::observing);
}

INSTANTIATE_TEST_SUITE_P(Kinds, RestoredBackups, testing::Values(ConsensusKind::pbft, ConsensusKind::raft));

}  // namespace
}  // namespace hanse::group
