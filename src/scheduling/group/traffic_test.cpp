// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How many messages a core sends: batches of gossip, and copies of a proposal.
#include "scheduling/group/gossip_batch.hpp"
#include "scheduling/group/lone_node_fixture.hpp"

namespace hanse::group {
namespace {

TransactionsAdmitted from_clients(std::uint64_t first, std::uint64_t count) {
  TransactionsAdmitted event;
  for (std::uint64_t i = first; i < first + count; ++i) event.transactions.push_back(transfer(i));
  return event;
}

using Counts = std::vector<std::size_t>;
Counts batch_sizes(const Effects& effects) {
  Counts sizes;
  for (const Gossip& gossip : those<Gossip>(effects)) sizes.push_back(gossip.hashes.size());
  return sizes;
}

// Block 1 is undecided and lacks transaction 0. The node has used up its immediate messages and holds two transactions.
struct BatchedGossip : testing::Test {
  void SetUp() override {
    const Proposal first = LoneNode::proposal(1, named("genesis"), LoneNode::hashes(1));
    node.tell(VoteReceived{node_id(1), pbft::PrePrepare{0, first}, Bytes{1}});
    for (const std::uint64_t i : {1, 2}) ASSERT_EQ(batch_sizes(node.tell(from_clients(i, 1))), Counts{1});
    for (const std::uint64_t i : {3, 4}) ASSERT_EQ(batch_sizes(node.tell(from_clients(i, 1))), Counts{});
  }
  LoneNode node;
};

TEST_F(BatchedGossip, LeavesAtTheNextTickWithItsOwnTime) {
  const Effects effects = node.tick(10);
  ASSERT_EQ(batch_sizes(effects), Counts{2});
  EXPECT_TRUE(those<Gossip>(effects).front().histories.empty());
  EXPECT_EQ(batch_sizes(node.tell(from_clients(5, 1))), Counts{1});
}

TEST_F(BatchedGossip, LeavesWithTheNextVote) {
  const Effects effects = node.tell(TransactionsAdmitted{{transfer(0)}, node_id(1), true});
  EXPECT_EQ(those<pbft::Prepare>(effects).size(), 1u);
  EXPECT_EQ(batch_sizes(effects), Counts{2});
}

TEST_F(BatchedGossip, LeavesWhenItIsFull) {
  EXPECT_EQ(batch_sizes(node.tell(from_clients(5, GossipBatch::kCountMax - 2))), Counts{GossipBatch::kCountMax});
}

TEST(Traffic, GossipNeverWaitsWhileNoBlockIsUndecided) {
  LoneNode node;
  for (std::uint64_t i = 0; i < 10; ++i) EXPECT_EQ(batch_sizes(node.tell(from_clients(i, 1))), Counts{1});
}

// Returns the rounds, out of 20, in which a leader that gets no votes sends its proposal. Round 0 is the original.
Counts rounds_with_proposal(std::size_t sealers, std::uint64_t transactions) {
  GroupConfig config;
  for (std::size_t i = 0; i < sealers; ++i) config.sealers.push_back({node_id(i), 1});
  const GroupLimits limits{.view_timeout_ms = 60'000};
  GroupCore leader(Restored{config, node_id(1), {0, named("genesis"), named("genesis"), 1, {}}, {}, {}, 1}, limits);
  Counts rounds;
  for (std::size_t round = 0; round < 20; ++round) {
    Effects effects;
    leader.step(Tick{1'000'000 + static_cast<TimeMs>(round) * limits.resend_ms}, effects);
    if (round == 0) leader.step(from_clients(0, transactions), effects);
    EXPECT_EQ(those<pbft::Prepare>(effects).size(), 1u);
    if (!those<pbft::PrePrepare>(effects).empty()) rounds.push_back(round);
  }
  return rounds;
}

TEST(Traffic, AProposalIsResentLessOftenTheMoreBytesItCosts) {
  EXPECT_EQ(rounds_with_proposal(4, 100).size(), 20u);
  EXPECT_EQ(rounds_with_proposal(4, 1'000), (Counts{0, 1, 2, 4, 8, 16}));
  EXPECT_EQ(rounds_with_proposal(16, 1'000), (Counts{0, 9, 18}));
}

}  // namespace
}  // namespace hanse::group
