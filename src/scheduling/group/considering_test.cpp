// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// No transaction or native nonce runs twice on one branch, in whatever order its proposals, their bodies and their
// results arrive.
#include "scheduling/group/lone_node_fixture.hpp"

namespace hanse::group {
namespace {

TxSummary native(std::uint64_t number, std::string_view nonce) {
  TxSummary tx = transfer(number);
  tx.kind = TransactionKind::native;
  tx.nonce_key = named(nonce);
  tx.block_limit = 100;
  return tx;
}

Event proposed(const Proposal& proposal) {
  return VoteReceived{node_id(proposal.head.proposer), pbft::PrePrepare{0, proposal}, Bytes{1}};
}

Event asked_for(const TxSummary& tx) { return TransactionsAdmitted{{tx}, node_id(1), true}; }

// The numbers that the node prepares when it is told these.
std::vector<BlockNumber> prepares(LoneNode& node, const std::vector<Event>& events) {
  std::vector<BlockNumber> out;
  for (const Event& event : events)
    for (const auto& vote : those<pbft::Prepare>(node.tell(event))) out.push_back(vote.number);
  return out;
}

// Blocks 1 to 3 above one another arrive from the last to the first. The nonce of `third` stands in the first one.
std::vector<BlockNumber> prepares_of_three(std::string_view nonce_of_third) {
  const TxSummary one = native(1, "a"), two = native(2, "b"), three = native(3, nonce_of_third);
  const Proposal first = LoneNode::proposal(1, named("genesis"), {one.hash});
  const Proposal second = LoneNode::proposal(2, LoneNode::hash_of(first), {two.hash});
  const Proposal third = LoneNode::proposal(3, LoneNode::hash_of(second), {three.hash});
  LoneNode node;
  return prepares(
      node, {proposed(third), asked_for(three), proposed(second), asked_for(two), proposed(first), asked_for(one)});
}

TEST(Considering, WaitsUntilAllUndecidedAncestorsAreKnown) {
  EXPECT_EQ(prepares_of_three("c"), (std::vector<BlockNumber>{1, 2, 3}));
  EXPECT_EQ(prepares_of_three("a"), (std::vector<BlockNumber>{1, 2}));
}

TEST(Considering, RejectsAVariantOfATransactionInAnUndecidedAncestor) {
  for (const std::string_view hash : {"same", "other"}) {
    TxSummary one = native(1, "a"), two = native(2, "b");
    one.hash_key = named("same");
    two.hash_key = named(hash);
    const Proposal first = LoneNode::proposal(1, named("genesis"), {one.hash});
    const Proposal second = LoneNode::proposal(2, LoneNode::hash_of(first), {two.hash});
    LoneNode node;
    const auto votes = prepares(node, {proposed(second), asked_for(two), proposed(first), asked_for(one)});
    EXPECT_EQ(votes.size(), hash == "same" ? 1u : 2u);
  }
}

// Block 1 comes by sync, so that the pool holds nothing of it. What it used is known when it was executed, not before.
std::vector<BlockNumber> prepares_above_a_fetched_block(std::string_view nonce) {
  const TxSummary one = native(1, "a"), two = native(2, nonce);
  CertifiedBlock block{LoneNode::proposal(1, named("genesis"), {one.hash}), {}, {}};
  const Hash hash = LoneNode::hash_of(block.proposal);
  block.certificate = {0, 0, 1, hash, named("header"), {{1, {}}, {2, {}}, {3, {}}}};
  LoneNode node;
  node.tell(PeerReceived{node_id(1), SyncStatus{1, {}, 0, 0}});
  const auto requests = those<BlockRequest>(node.tick(1'000));
  EXPECT_EQ(requests.size(), 1u);
  const auto checks = those<Verify>(node.tell(PeerReceived{node_id(1), BlockReply{{block}, 0}}));
  EXPECT_EQ(checks.size(), 1u);
  if (checks.size() != 1) return {};
  node.tell(Verified{checks[0].token, true});
  const Proposal next = LoneNode::proposal(2, hash, {two.hash});
  ExecutionSummary result{.proposal = hash, .header = named("header")};
  result.nonce_keys = {one.nonce_key};
  EXPECT_TRUE(prepares(node, {proposed(next), asked_for(two)}).empty());
  const auto votes = prepares(node, {Executed{result}});
  EXPECT_EQ(node.status().decided, 1);
  return votes;
}

TEST(Considering, WaitsForTheResultOfAnAncestorWhoseTransactionsAreNotHeld) {
  EXPECT_EQ(prepares_above_a_fetched_block("b"), std::vector<BlockNumber>{2});
  EXPECT_TRUE(prepares_above_a_fetched_block("a").empty());
}

}  // namespace
}  // namespace hanse::group
