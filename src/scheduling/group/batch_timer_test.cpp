// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/consensus_kind.hpp"
#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

struct BatchTimeout : testing::TestWithParam<ConsensusKind> {
  static constexpr std::size_t kSealerCount = 4;

  BatchTimeout() {
    choose_consensus(cluster.config().features, GetParam());
    cluster.config().tx_count_limit = 50;
    cluster.config().tx_gas_limit = cluster.config().block_gas_limit;
    for (std::size_t i = 0; i < kSealerCount; ++i) {
      cluster[i].restored.config = cluster.config();
      cluster.disable_recovery_blocks(i);
      cluster[i].core->set_batch_timeout(2'000);
    }
    cluster.tick(5'000);
  }
  void submit(std::size_t count, std::uint64_t gas = 21'000) {
    std::vector<TxSummary> transactions;
    for (std::size_t i = 0; i < count; ++i) {
      transactions.push_back(transfer(++sent_count));
      transactions.back().gas_limit = gas;
    }
    cluster.submit(1, std::move(transactions));
  }
  BlockNumber height(std::size_t node = 1) { return cluster[node].core->status().decided; }

  Cluster cluster{kSealerCount};
  std::uint64_t sent_count = 0;
};

TEST_P(BatchTimeout, CutsOneBlockPerTimeoutWithoutReplacingTheLeader) {
  const View view = cluster[1].core->status().view;
  for (int i = 0; i < 100; ++i) {
    submit(1);
    cluster.tick(100);
  }
  cluster.tick(2'100);
  EXPECT_EQ(height(), 5);
  EXPECT_EQ(cluster[1].core->status().pending, 0U);
  EXPECT_EQ(cluster[1].core->status().view, view);
}

TEST_P(BatchTimeout, DoesNotDelayABlockThatIsFullByCount) {
  submit(51);
  cluster.tick(100);
  EXPECT_EQ(height(), 1);
  EXPECT_EQ(cluster[1].core->status().pending, 1U);
}

TEST_P(BatchTimeout, DoesNotDelayABlockThatIsFullByWeight) {
  submit(1, cluster.config().block_gas_limit);
  cluster.tick(100);
  EXPECT_EQ(height(), 1);
}

TEST_P(BatchTimeout, StillReplacesALeaderThatHasFailed) {
  const std::size_t leader = cluster[1].core->status().leader, other = (leader + 1) % kSealerCount;
  cluster[leader].away = true;
  cluster.submit(other, {transfer(1)});
  cluster.tick(6'000);
  EXPECT_EQ(height(other), 1);
}

INSTANTIATE_TEST_SUITE_P(Kinds, BatchTimeout, testing::Values(ConsensusKind::pbft, ConsensusKind::raft));

}  // namespace
}  // namespace hanse::group
