// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Full disks, slow executions, bodies that do not come.
#include <algorithm>

#include "scheduling/group/cluster_fixture.hpp"
#include "scheduling/group/early_votes.hpp"
#include "scheduling/group/lone_node_fixture.hpp"

namespace hanse::group {
namespace {

// Each view began it anew and gave it up after ten seconds.
TEST(HardTimes, ABlockThatTakesAMinuteEverywhereIsDecided) {
  Cluster cluster(4);
  cluster.tick(20);
  for (std::size_t i = 0; i < 4; ++i) cluster[i].execution_ms = 60'000 + 500 * static_cast<TimeMs>(i);
  cluster.submit(0, {transfer(1)});
  cluster.tick(240'000);
  for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(cluster[i].decided.size(), 1u) << i;
}

TEST(HardTimes, ABlockThatTakesLongerThanTheViewTimerCostsNoView) {
  Cluster cluster(4);
  cluster.tick(20);
  for (std::size_t i = 0; i < 4; ++i) cluster[i].execution_ms = 3'000 + 50 * static_cast<TimeMs>(i);
  cluster.submit(0, {transfer(1)});
  cluster.tick(4'000);
  for (std::size_t i = 0; i < 4; ++i) {
    EXPECT_EQ(cluster[i].decided.size(), 1u) << i;
    EXPECT_EQ(cluster[i].core->status().view, 0u) << i;
  }
}

// What is decided and not appended lives in memory.
TEST(HardTimes, AFullDiskHoldsUpWhoHearsTheOthersDecide) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster[0].disk_stands = true;
  for (std::uint64_t i = 0; i < 60; ++i) {
    cluster.submit(1 + i % 3, {transfer(i)});
    cluster.tick(1'000);
  }
  const auto full = cluster[0].core->status();
  EXPECT_GE(cluster[1].core->status().decided, 40);
  EXPECT_LE(full.decided, 24);
  EXPECT_EQ(full.appended, 0);
  EXPECT_TRUE(full.in_view);
  cluster[0].disk_stands = false;
  cluster.write(0);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[0].core->status().decided, cluster[1].core->status().decided);
  EXPECT_TRUE(cluster[0].core->status().in_view);
}

// From a distance the others decide more than a window while one fetch is under way.
TEST(HardTimes, WhoWasAwayVotesAgainWhileSmallBlocksFollowQuickly) {
  for (const TimeMs distance : {15, 50}) {
    Cluster cluster(4);
    cluster[3].distance = distance;
    std::uint64_t sent = 0;
    const auto run = [&](TimeMs ms) {
      for (TimeMs at = 0; at < ms; at += 10, ++sent) {
        cluster.submit(sent % 3, {transfer(sent)});
        cluster.tick(10);
      }
    };
    run(200);
    cluster[3].away = true;
    run(1'000);
    cluster[3].away = false;
    run(1'000);
    const int votes = cluster[3].votes_sent;
    run(1'000);
    EXPECT_GT(cluster[0].core->status().decided, 250);
    EXPECT_GT(cluster[3].votes_sent, votes + 50) << distance;
    EXPECT_LE(cluster[0].core->status().decided - cluster[3].core->status().decided, 8) << distance;
  }
}

TEST(EarlyVotes, KeepsTheLatestOfEachSenderWithinItsBounds) {
  EarlyVotes early;
  for (BlockNumber number = 1; number <= 1'000; ++number)
    early.keep({node_id(1), pbft::Prepare{0, 0, number, {}}, Bytes{1}});
  for (BlockNumber number = 1; number <= 5; ++number)
    early.keep({node_id(2), pbft::PrePrepare{0, LoneNode::proposal(number, {}, LoneNode::hashes(12'000))}, Bytes{1}});
  EXPECT_EQ(early.take(900).size(), 2u);
  EXPECT_EQ(early.take(999).size(), EarlyVotes::kVotesMax - 1);
  early.forget(node_id(1));
  EXPECT_TRUE(early.take(2'000).empty());
}

TEST(HardTimes, AsksForManyBodiesInPiecesAndEverMoreSeldom) {
  LoneNode node;
  node.tell(VoteReceived{node_id(1), pbft::PrePrepare{0, node.proposal(1, named("genesis"), LoneNode::hashes(12'000))},
                         Bytes{1}});
  const auto first = those<BodyRequest>(node.tick(100));
  ASSERT_EQ(first.size(), 2u);
  EXPECT_EQ(first[0].hashes.size(), 10'000u);  // node/group/peers/envelope.hpp takes no more
  EXPECT_EQ(first[1].hashes.size(), 2'000u);
  EXPECT_LE(those<BodyRequest>(node.tick(5'000)).size(), 2 * 6u);
}

// While blocks that were fetched waited, nothing was given up: three gigabytes an hour.
TEST(HardTimes, GivesUpWhatItsPoolRefusedAlsoWhileItCatchesUp) {
  LoneNode node;
  const auto hashes = LoneNode::hashes(2);
  node.tell(PeerReceived{node_id(1), SyncStatus{100, {}, 0, 0}});   // asked for the first blocks, it is silent
  const auto asked = those<BlockRequest>(node.tell(PeerReceived{node_id(2), SyncStatus{100, {}, 0, 0}}));
  ASSERT_EQ(asked.size(), 1u);
  CertifiedBlock block{node.proposal(asked[0].first, named("genesis"), {hashes[1]}), {}, {}};
  block.certificate.number = asked[0].first;
  node.tell(PeerReceived{node_id(2), BlockReply{{block}, 0}});
  TransactionsAdmitted gossip{{transfer(0), transfer(1)}, node_id(2), false};
  for (TxSummary& tx : gossip.transactions) tx.balance_too_low = true;
  auto effects = node.tell(gossip);
  std::ranges::move(node.tick(1'500), std::back_inserter(effects));
  const auto dropped = those<DropBodies>(effects);
  ASSERT_EQ(dropped.size(), 1u);
  EXPECT_EQ(dropped[0].hashes, std::vector{hashes[0]});
}

// Its body is durable with the record, and may be the only one that is left of a decided block.
TEST(HardTimes, ARestartedNodeKeepsTheBodiesOfWhatItPrepared) {
  const auto hashes = LoneNode::hashes(2);
  const Proposal prepared = LoneNode::proposal(1, named("genesis"), {hashes[1]});
  const pbft::PreparedCertificate certificate{0, 0, 1, LoneNode::hash_of(prepared), {{1, {}}, {2, {}}, {3, {}}}};
  LoneNode node({pbft::PreparedRecord{prepared, certificate, named("header")}});
  TransactionsAdmitted gossip{{transfer(0), transfer(1)}, node_id(2), false};
  for (TxSummary& tx : gossip.transactions) tx.balance_too_low = true;
  auto effects = node.tell(gossip);
  std::ranges::move(node.tick(1'500), std::back_inserter(effects));
  const auto dropped = those<DropBodies>(effects);
  ASSERT_EQ(dropped.size(), 1u);
  EXPECT_EQ(dropped[0].hashes, std::vector{hashes[0]});
}

// Block 1 was fetched with signatures that are wrong, and decided by votes before that was known.
TEST(HardTimes, ARefusalOfWhatVotesDecidedMeanwhileCostsNoFetchedBlock) {
  constexpr BlockNumber kBlocks = 12;  // more than consensus takes at once
  std::vector<CertifiedBlock> blocks;
  Hash parent = named("genesis");
  for (BlockNumber number = 1; number <= kBlocks; ++number) {
    blocks.push_back({LoneNode::proposal(number, parent, {transfer(number).hash}), {}, {}});
    parent = LoneNode::hash_of(blocks.back().proposal);
    blocks.back().certificate = {0, 0, number, parent, keccak256(parent), {{1, {}}, {2, {}}, {3, {}}}};
  }
  LoneNode node;
  node.tell(PeerReceived{node_id(1), SyncStatus{kBlocks, {}, 0, 0}});
  ASSERT_EQ(those<BlockRequest>(node.tick(1'000)).size(), 1u);
  auto effects = node.tell(PeerReceived{node_id(1), BlockReply{blocks, 0}});
  const auto first = those<Verify>(effects).at(0).token;
  const auto take = [&](Effects more) { std::ranges::move(more, std::back_inserter(effects)); };
  take(node.tell(TransactionsAdmitted{{transfer(1)}, node_id(1), false}));
  take(node.tell(VoteReceived{node_id(1), pbft::PrePrepare{0, blocks[0].proposal}, Bytes{1}}));
  const Certificate& decided = blocks[0].certificate;
  for (std::size_t i = 1; i < 4; ++i)
    take(node.tell(VoteReceived{node_id(i), ordering::Commit{0, 0, 1, decided.proposal, decided.header}, Bytes{1}}));
  bool refused = false;
  for (std::size_t i = 0; i < effects.size(); ++i) {  // grows
    const Effect effect = effects[i];
    if (const auto* one = std::get_if<Execute>(&effect)) {
      const Hash hash = LoneNode::hash_of(one->proposal);
      take(node.tell(Executed{{.proposal = hash, .header = keccak256(hash)}}));
    } else if (const auto* check = std::get_if<Verify>(&effect); check && check->token != first) {
      take(node.tell(Verified{check->token, true}));
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      take(node.tell(Appended{append->proposal.head.number}));
    }
    if (node.status().decided == 0 || std::exchange(refused, true)) continue;
    take(node.tell(Verified{first, false}));
  }
  EXPECT_TRUE(refused);
  EXPECT_EQ(node.status().decided, kBlocks);
}

// Nobody heard of its proposal, so the others see no reason for the view that it asks for.
TEST(HardTimes, ALeaderThatLeftItsViewAlonePassesOnWhatItProposed) {
  Cluster cluster(4);
  cluster.tick(20);
  const std::size_t leader = cluster[0].core->status().leader;
  for (std::size_t i = 0; i < 4; ++i) cluster[i].away = i != leader;
  cluster[leader].bodies[transfer(1).hash] = transfer(1);
  cluster.hear_of(leader, (leader + 1) % 4, {transfer(1)});
  cluster.tick(3'000);
  ASSERT_FALSE(cluster[leader].core->status().in_view);
  for (std::size_t i = 0; i < 4; ++i) cluster[i].away = false;
  cluster.tick(15'000);
  for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(cluster[i].decided.size(), 1u) << i;
}

}  // namespace
}  // namespace hanse::group
