// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transactions that run for seconds: what they cost the others, and the leaders.
#include <algorithm>
#include <ranges>

#include "scheduling/group/cluster_fixture.hpp"

namespace hanse::group {
namespace {

constexpr std::uint64_t kGas = 3'000'000'000;

struct HeavyCluster : Cluster {
  explicit HeavyCluster(TimeMs ms) : Cluster(4), heavy_ms(ms) {
    config().tx_gas_limit = config().block_gas_limit = kGas;
    for (std::size_t i = 0; i < 4; ++i) {
      (*this)[i].restored.config = config();
      boot(i);
    }
    tick(20);
  }
  // FISCO BCOS's clients name no limit.
  TxSummary heavy(std::uint64_t number, std::uint64_t sender = 0) {
    TxSummary tx = transfer(1'000'000 + number);
    tx.sender = Address::of(named("heavy sender", sender));
    tx.kind = TransactionKind::native;
    tx.nonce_key = named("nonce", number);
    tx.block_limit = 500;
    tx.gas_limit = 0;
    work()[tx.hash] = {kGas, heavy_ms};
    return tx;
  }
  void submit_heavy(std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i) submit(i % 4, {heavy(i)});
  }
  void submit_heavy_web3(std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i) {
      TxSummary tx = heavy(i);
      tx.kind = TransactionKind::web3;
      tx.nonce = i;
      tx.gas_limit = kGas;
      submit(0, {tx});
    }
  }
  std::size_t decided(std::size_t i) {
    std::size_t count = 0;
    for (const Decided& block : (*this)[i].decided) count += block.hashes.size();
    return count;
  }
  bool is_decided(const TxSummary& tx) {
    return std::ranges::any_of(
        (*this)[0].decided | std::views::reverse,  // a moment ago, mostly
        [&](const Decided& block) { return std::ranges::find(block.hashes, tx.hash) != block.hashes.end(); });
  }
  void expect_first_view() {
    for (std::size_t i = 0; i < 4; ++i) {
      EXPECT_EQ((*this)[i].core->status().view, 0u) << i;
      EXPECT_TRUE((*this)[i].core->status().in_view) << i;
    }
  }

  const TimeMs heavy_ms;
};

// A client that sends its next transaction when it has the receipt of the last one.
struct Client {
  explicit Client(HeavyCluster& cluster) : cluster(cluster) {}
  void go_on_for(TimeMs ms) {
    for (const TimeMs end = cluster.now() + ms; cluster.now() < end;) {
      const TxSummary tx = transfer(count++);
      const TimeMs begun = cluster.now();
      cluster.submit(count % 4, {tx});
      do cluster.tick(10);
      while (!cluster.is_decided(tx) && cluster.now() < end);
      longest = std::max(longest, cluster.now() - begun);
    }
  }
  HeavyCluster& cluster;
  std::uint64_t count = 0;
  TimeMs longest = 0;
};

TEST(HeavyTransactions, NodesThatExecuteAreNotTakenForDead) {
  for (const int slowest : {1, 2, 3}) {
    HeavyCluster cluster(2'000);
    for (std::size_t i = 0; i < 4; ++i) cluster[i].slowness = 1 + static_cast<int>(i) * (slowest - 1) / 3;
    cluster.submit_heavy(12);
    cluster.tick(150'000);
    for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(cluster.decided(i), 12u) << i;
    cluster.expect_first_view();
  }
}

TEST(HeavyTransactions, OthersGoOnBesideTwoHundred) {
  HeavyCluster cluster(6'000);
  cluster.submit_heavy_web3(200);
  cluster.tick(100);
  Client client(cluster);
  client.go_on_for(120'000);
  EXPECT_GE(client.count, 600u);
  EXPECT_LE(client.longest, 6'100);
  EXPECT_GE(cluster.decided(0), client.count - 1 + 120 / 7) << "nor do the heavy ones stand still";
  cluster.expect_first_view();
}

// FISCO BCOS's clients let theirs run for 500 blocks.
TEST(HeavyTransactions, AreDecidedBesideOthersBeforeTheirBlockLimit) {
  HeavyCluster cluster(500);
  cluster.submit_heavy(100);
  cluster.tick(100);
  Client client(cluster);
  client.go_on_for(70'000);
  EXPECT_GE(cluster.decided(0), client.count - 1 + 100);
  for (std::size_t i = 0; i < 4; ++i) EXPECT_TRUE(cluster[i].verdicts.empty()) << i;
}

TEST(HeavyTransactions, TheirSendersTakeTurns) {
  HeavyCluster cluster(1'000);
  cluster.submit_heavy(100);
  cluster.tick(10'000);
  const TxSummary first = cluster.heavy(1'000, 1), second = cluster.heavy(1'001, 1);
  cluster.submit(0, {first});
  cluster.tick(3'000);
  ASSERT_TRUE(cluster.is_decided(first));
  cluster.submit(0, {second});
  cluster.tick(3'000);
  EXPECT_TRUE(cluster.is_decided(second));
}

TEST(HeavyTransactions, ADeadLeaderIsReplacedAsSoonAfterAHeavyBlock) {
  for (const std::uint64_t heavy : {0, 1}) {
    HeavyCluster cluster(20'000);
    cluster.submit(0, {heavy ? cluster.heavy(1) : transfer(1)});
    cluster.tick(20'100);
    ASSERT_EQ(cluster.decided(0), 1u);
    cluster[cluster[0].core->status().leader].away = true;
    const std::size_t alive = (cluster[0].core->status().leader + 1) % 4;
    cluster.submit(alive, {transfer(2)});
    cluster.tick(700);
    EXPECT_EQ(cluster.decided(alive), 2u) << heavy;
    EXPECT_EQ(cluster[alive].core->status().view, 1u);
  }
}

}  // namespace
}  // namespace hanse::group
