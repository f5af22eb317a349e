// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What every day looks like.
#include <limits>
#include <set>

#include "scheduling/group/cluster_fixture.hpp"
#include "scheduling/group/lone_node_fixture.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::group {
namespace {

TEST(GroupCore, DecidesALoneTransactionAtOnce) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, {transfer(1)});
  cluster.settle();                                              // no time passes
  for (int i = 0; i < 4; ++i) {
    ASSERT_EQ(cluster[i].decided.size(), 1u) << i;
    EXPECT_EQ(cluster[i].decided[0].hashes, std::vector{transfer(1).hash});
  }
}

// Clients wait by the hash: whoever brought it first would else be told that it was known before.
TEST(GroupCore, SaysThatATransactionIsTakenBeforeItRefusesItsCopies) {
  Cluster cluster(4);
  cluster.tick(20);
  Effects effects;
  cluster[0].core->step(TransactionsAdmitted{std::vector(10, transfer(1)), {}, false}, effects);
  const auto of_a_client = [](const Effect& effect) {
    return std::holds_alternative<Accepted>(effect) || std::holds_alternative<Verdict>(effect);
  };
  EXPECT_EQ(std::ranges::count_if(effects, of_a_client), 10);
  EXPECT_TRUE(std::holds_alternative<Accepted>(*std::ranges::find_if(effects, of_a_client)));
}

TEST(GroupCore, LetsABlockFillForAMomentWhileItIsSaturated) {
  Cluster cluster(1);
  std::uint64_t sent = 0;
  const auto blocks_after = [&](std::size_t count, bool saturated) {
    std::vector<TxSummary> txs(count);
    for (TxSummary& tx : txs) tx = transfer(sent++);
    cluster.submit(0, txs, saturated);
    cluster.settle();
    return cluster[0].decided.size();
  };
  cluster.tick(100);
  ASSERT_EQ(blocks_after(1, true), 1u);  // the last block is long ago
  EXPECT_EQ(blocks_after(1, true), 1u);
  cluster.tick(20);
  EXPECT_EQ(blocks_after(1, true), 1u);
  cluster.tick(10);
  ASSERT_EQ(cluster[0].decided.size(), 2u);
  EXPECT_EQ(cluster[0].decided[1].hashes.size(), 2u);
  EXPECT_EQ(blocks_after(cluster.config().tx_count_limit, true), 3u);
  EXPECT_EQ(blocks_after(1, false), 4u);
}

TEST(GroupCore, DoesNotWaitForBlocksThatAreFullByGas) {
  Cluster cluster(1);
  cluster.tick(100);
  std::vector<TxSummary> txs;
  for (std::uint64_t i = 0; i < 3 * (cluster.config().block_gas_limit / cluster.config().tx_gas_limit); ++i)
    txs.emplace_back(transfer(i)).gas_limit = cluster.config().tx_gas_limit;
  cluster.submit(0, txs, true);
  cluster.settle();
  EXPECT_EQ(cluster[0].decided.size(), 3u);
}

TEST(GroupCore, FillsBlocksUnderLoad) {
  Cluster cluster(4);
  cluster.tick(20);
  std::vector<TxSummary> txs;
  for (std::uint64_t i = 0; i < 5'000; ++i) txs.push_back(transfer(i));
  cluster.submit(2, txs);
  cluster.tick(200);
  std::set<Hash> seen;
  for (const auto& block : cluster[1].decided) seen.insert(block.hashes.begin(), block.hashes.end());
  EXPECT_EQ(seen.size(), 5'000u);
  EXPECT_LE(cluster[1].decided.size(), 7u);
  EXPECT_EQ(cluster[0].core->pending_count(), 0u);
}

// A leader that failed is no reason to repeat a whole backlog, which others know.
// An observer repeats seldom: with one block's worth each time, a backlog that it alone holds would take minutes.
TEST(GroupCore, GossipsAgainMoreThanTheGasOfOneBlock) {
  LoneNode node;
  TransactionsAdmitted from_a_peer{{}, node_id(2)};
  for (std::uint64_t i = 0; i < 20; ++i) {
    from_a_peer.transactions.push_back(transfer(i));
    from_a_peer.transactions.back().gas_limit = GroupConfig().tx_gas_limit;
  }
  node.tell(from_a_peer);
  const auto again = those<Gossip>(node.tick(150));
  ASSERT_EQ(again.size(), 1u);
  EXPECT_EQ(again.front().hashes, LoneNode::hashes(20));
}

TEST(GroupCore, GossipsTheOldestAgainWhileNothingIsProposed) {
  Cluster cluster(4);
  cluster.tick(20);
  for (std::size_t i = 0; i < 3; ++i) cluster[i].away = true;
  std::vector<TxSummary> txs;
  for (std::uint64_t i = 0; i < 1'000; ++i) txs.push_back(transfer(i));
  cluster.submit(3, txs);
  cluster.tick(90);
  EXPECT_EQ(cluster[3].gossiped, 1'000u);
  cluster.tick(500);
  EXPECT_GE(cluster[3].gossiped, 1'100u);
  EXPECT_LE(cluster[3].gossiped, 1'600u);
}

// A node passed a transaction on to one other and was gone. It would wait there until that one leads, and an idle chain has no
// next leader; left to itself, who knows it leaves its view alone.
TEST(GroupCore, PassesOnWhatAPeerLeftBehind) {
  for (std::size_t heir = 0; heir < 4; ++heir) {
    Cluster cluster(4);
    cluster.tick(20);
    const TxSummary left = transfer(1);
    cluster[heir].bodies[left.hash] = left;
    cluster.hear_of(heir, (heir + 1) % 4, {left});
    cluster.tick(1'000);
    for (std::size_t i = 0; i < 4; ++i) {
      EXPECT_EQ(cluster[i].decided.size(), 1u) << heir << ' ' << i;
      EXPECT_TRUE(cluster[i].core->status().in_view) << heir << ' ' << i;
    }
  }
}

// ---- blocks without transactions

constexpr std::uint32_t kEmptyBlocks = 3, kPeriodMs = 100;

struct QuietCluster : Cluster {
  QuietCluster() : Cluster(4) {
    for (std::size_t i = 0; i < 4; ++i) {
      (*this)[i].restored.config.empty_blocks = kEmptyBlocks,
      (*this)[i].restored.config.empty_block_period_ms = kPeriodMs;
      boot(i);
    }
    tick(20);
  }
  std::vector<TimeMs> times(std::size_t i) {
    std::vector<TimeMs> times;
    for (const auto& [number, block] : (*this)[i].ledger) times.push_back(block.proposal.head.time_ms);
    return times;
  }
};

TEST(GroupCore, AFewEmptyBlocksFollowATransactionAtTheirPace) {
  QuietCluster cluster;
  cluster.tick(1'000);
  EXPECT_TRUE(cluster[0].ledger.empty()) << "a new chain is idle";
  for (std::size_t round = 1; round <= 2; ++round) {
    cluster.submit(round, {transfer(round)});
    cluster.tick(5'000);
    for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(cluster[i].ledger.size(), round * (1 + kEmptyBlocks)) << i;
  }
  const std::vector<TimeMs> times = cluster.times(0);
  for (std::size_t i = 1; i < times.size(); ++i) EXPECT_GE(times[i] - times[i - 1], kPeriodMs);
  EXPECT_LT(times[kEmptyBlocks] - times[0], 2 * kEmptyBlocks * kPeriodMs);
  EXPECT_EQ(cluster[0].core->status().view, 0u);
}

TEST(GroupCore, ALeaderThatDiesBetweenThemChangesNothing) {
  for (std::size_t dead = 0; dead < 4; ++dead) {
    QuietCluster cluster;
    cluster.submit((dead + 1) % 4, {transfer(1)});
    cluster.tick(50);
    cluster[dead].away = true;
    cluster.tick(10'000);
    for (std::size_t i = 0; i < 4; ++i)
      EXPECT_TRUE(i == dead || cluster[i].ledger.size() == 1 + kEmptyBlocks) << dead << ' ' << i;
    cluster.submit((dead + 1) % 4, {transfer(2)});
    cluster.tick(10'000);
    EXPECT_EQ(cluster[(dead + 2) % 4].ledger.size(), 2u + 2 * kEmptyBlocks) << dead;
  }
}

TEST(GroupCore, ATransactionDoesNotWaitForAnEmptyBlock) {
  QuietCluster cluster;
  for (std::uint64_t i = 0; i < 5; ++i) {
    cluster.submit(i % 4, {transfer(i)});
    cluster.settle();
    EXPECT_EQ(cluster[0].ledger.size(), i + 1);
    cluster.tick(10);
  }
}

// Whether a sealer votes for an empty block that its leader proposes so long after the parent.
bool finds_votes(QuietCluster& cluster, TimeMs after_parent) {
  const GroupConfig& config = cluster[0].restored.config;
  const DecidedHead& parent = cluster[0].restored.head;
  const NodeIndex leader = cluster[0].core->status().leader;
  Proposal empty;
  empty.head = {0,
                parent.number + 1,
                parent.proposal,
                parent.time_ms + after_parent,
                leader,
                0,
                payload_hash_of(config.suite, {})};
  Effects effects;
  cluster[(leader + 1) % 4].core->step(VoteReceived{node_id(leader), pbft::PrePrepare{0, empty}, Bytes{1}}, effects);
  return std::ranges::any_of(effects, [](const Effect& effect) {
    const auto* vote = std::get_if<SendVote>(&effect);
    return vote && std::holds_alternative<pbft::Prepare>(vote->message);
  });
}

// A sealer that misbehaves could else make them for ever, or faster than anybody wants.
TEST(GroupCore, AnEmptyBlockThatIsNotDueFindsNoVotes) {
  QuietCluster fresh, early, due, done;
  EXPECT_FALSE(finds_votes(fresh, kPeriodMs)) << "no transaction was ever run";
  for (QuietCluster* cluster : {&early, &due, &done}) cluster->submit(0, {transfer(1)}), cluster->settle();
  EXPECT_FALSE(finds_votes(early, kPeriodMs - 1));
  EXPECT_TRUE(finds_votes(due, kPeriodMs));
  done.tick(2'000);
  EXPECT_FALSE(finds_votes(done, kPeriodMs)) << "as many as there may be";
}

std::vector<TxSummary> large_transfers(std::uint32_t size) {
  std::vector<TxSummary> txs;
  for (std::uint64_t i = 0; i < 10; ++i) txs.push_back(transfer(i)), txs.back().size = size;
  return txs;
}
std::size_t expect_decided_by(const Cluster::Node& node, std::size_t count_max) {
  std::size_t decided = 0;
  for (const Decided& block : node.decided) {
    EXPECT_LE(block.hashes.size(), count_max);
    decided += block.hashes.size();
  }
  return decided;
}

// Ten of four mebibytes were once a block that no message held, and a node that was away never got past it.
TEST(GroupCore, ABlockFitsAMessage) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, large_transfers(4u << 20));
  cluster.tick(1'000);
  for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(expect_decided_by(cluster[i], 3), 10u) << i;
}

// What a client did not sign may be longer elsewhere: the leader of block 1 holds short copies of the same transactions.
TEST(GroupCore, RefusesAProposalThatFitsNoMessage) {
  Cluster cluster(4);
  cluster.tick(20);
  for (const std::size_t i : {0, 2, 3}) cluster.hear_of(i, 1, large_transfers(4u << 20));
  cluster.submit(1, large_transfers(110));
  cluster.tick(10'000);
  for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(expect_decided_by(cluster[i], 5), 10u) << i;
  EXPECT_GT(cluster[0].core->status().view, 0u);
}

TEST(GroupCore, MissesOnlyWhatALiveProposalLists) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, {transfer(1)});
  cluster.settle();
  const std::vector<Hash> hashes{transfer(1).hash, transfer(2).hash};
  EXPECT_TRUE(cluster[1].core->still_missing(hashes).empty());   // one is decided, the other nobody proposed
}

void decide_without_the_last(Cluster& cluster) {
  cluster.tick(20);
  cluster[3].away = true;
  for (std::uint64_t i = 0; i < 60; ++i) {
    cluster.submit(i % 3, {transfer(i)});
    cluster.tick(20);
  }
  cluster.tick(5'000);
}

TEST(GroupCore, AMemberThatWasAwayCatchesUp) {
  Cluster cluster(4);
  decide_without_the_last(cluster);
  const auto number = cluster[0].core->status().decided;
  EXPECT_GT(number, 3);
  cluster[3].away = false;
  cluster.tick(3'000);
  EXPECT_EQ(cluster[3].core->status().decided, number);
  EXPECT_EQ(cluster[3].core->status().head_header, cluster[0].core->status().head_header);
}

// Seed 100000: what is decided lives in memory until it is appended.
TEST(GroupCore, ASlowDiskHoldsUpWhoCatchesUp) {
  Cluster cluster(4);
  decide_without_the_last(cluster);
  cluster[3].away = false;
  cluster[3].disk_stands = true;
  cluster.tick(3'000);
  const auto held_up = cluster[3].core->status();
  EXPECT_EQ(held_up.appended, 0);
  EXPECT_GE(held_up.decided, 8);
  EXPECT_LE(held_up.decided, 16);
  cluster[3].disk_stands = false;
  cluster.write(3);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[3].core->status().decided, cluster[0].core->status().decided);
}

TEST(GroupCore, GoesOnWithoutItsLeader) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster[1].away = true;                                        // leads block 1
  cluster.submit(0, {transfer(1)});
  cluster.tick(3'000);
  EXPECT_EQ(cluster[0].decided.size(), 1u);
  EXPECT_GT(cluster[0].core->status().view, 0u);
}

TEST(GroupCore, IsBuiltAgainFromWhatIsDurable) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, {transfer(1)});
  cluster.tick(50);
  for (std::size_t i = 0; i < 4; ++i) cluster.boot(i);           // all at once
  cluster.tick(100);
  cluster.submit(1, {transfer(2)});
  cluster.tick(2'000);
  for (int i = 0; i < 4; ++i) EXPECT_EQ(cluster[i].core->status().decided, 2) << i;
}

// Blocks, one after the other, from a node that is there.
void decide(Cluster& cluster, std::size_t node, std::uint64_t first, std::uint64_t count) {
  for (std::uint64_t i = first; i < first + count; ++i) {
    cluster.submit(node, {transfer(i)});
    cluster.tick(1'500);
  }
}

TEST(GroupCore, WhoLostItsDiskIsSilentUntilNothingItMayHaveVotedForIsUndecided) {
  Cluster cluster(4);
  cluster.disable_recovery_blocks(0);
  cluster.tick(20);
  decide(cluster, 0, 0, 3);
  cluster.lose_disk(3);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[3].core->status().decided, 3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::votes_lost);
  decide(cluster, 0, 100, 15);                                   // number 18: one may have been voted for up to 19
  EXPECT_EQ(cluster[3].core->status().decided, 18);
  EXPECT_EQ(cluster[3].votes_sent, 0);
  cluster.boot(3);                                               // it remembers that it does not remember, and asks again
  decide(cluster, 0, 200, 15);
  EXPECT_EQ(cluster[3].votes_sent, 0);
  decide(cluster, 0, 300, 6);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::voting);
  EXPECT_GT(cluster[3].votes_sent, 0);
  cluster.boot(3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::voting);
  EXPECT_GT(cluster[3].core->status().view, 0u) << "a view that it cannot have been in";

  cluster[0].away = true;                                        // now its votes are needed
  const auto before = cluster[1].core->status().decided;
  decide(cluster, 1, 400, 4);
  cluster.tick(5'000);
  EXPECT_EQ(cluster[1].core->status().decided, before + 4);
  EXPECT_EQ(cluster[3].core->status().decided, before + 4);
}

TEST(GroupCore, KnowsWhoIsSilentAndHowLongWorkWaits) {
  Cluster cluster(4);
  cluster.tick(20);
  decide(cluster, 0, 0, 1);
  EXPECT_EQ(cluster[0].core->status().waits_ms, 0);
  cluster.lose_disk(2), cluster.lose_disk(3);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[0].core->status().silent, (std::vector{node_id(2), node_id(3)}));
  cluster.submit(0, {transfer(50)});
  cluster.tick(7'000);
  EXPECT_NEAR(static_cast<double>(cluster[0].core->status().waits_ms), 7'000, 100);
}

TEST(GroupCore, WhoHasNothingLeftIsSilentWhereTheOthersHaveBlocks) {
  Cluster cluster(4);
  cluster.disable_recovery_blocks(0);
  cluster.tick(20);
  decide(cluster, 0, 0, 3);
  cluster.lose_all(3);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[3].core->status().decided, 3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::votes_lost);
  decide(cluster, 0, 100, 10);
  EXPECT_EQ(cluster[3].votes_sent, 0);
  decide(cluster, 0, 200, 12);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::voting);
  EXPECT_GT(cluster[3].votes_sent, 0);
}

TEST(GroupCore, WhoBeginsWithItsGroupVotesAtOnce) {
  Cluster cluster(4);
  for (std::size_t i = 0; i < 4; ++i) cluster.lose_all(i);
  cluster[3].clock_ahead = 4'000;
  cluster[3].restored.begun_ms += 4'000;
  cluster.boot(3);
  cluster.tick(20);
  cluster[3].away = true;  // it hears of the first block late
  decide(cluster, 0, 0, 1);
  cluster[3].away = false;
  decide(cluster, 0, 10, 2);
  EXPECT_EQ(cluster[3].core->status().decided, 3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::voting);
}

// What it said after the copy was made stands in the blocks that it fetches.
TEST(GroupCore, AnOlderCopyOfItsStoreIsNoticedAndSilent) {
  Cluster cluster(4);
  cluster.disable_recovery_blocks(0);
  cluster.tick(20);
  decide(cluster, 0, 0, 2);
  const Restored copy = cluster[3].restored;
  decide(cluster, 0, 100, 8);
  cluster[3].restored = copy;
  cluster.boot(3);
  cluster.tick(3'000);
  EXPECT_EQ(cluster[3].core->status().decided, 10);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::votes_lost);
  cluster[3].restored = cluster[2].restored;  // no older than the others: it was only away
  cluster[3].restored.self = node_id(3);
  cluster.boot(3);
  decide(cluster, 0, 200, 3);
  EXPECT_EQ(cluster[3].core->status().condition, Condition::voting);
}

// For the sanitizers: sums of what a sealer sent overflowed.
TEST(GroupCore, NumbersAtTheEndOfTheirRangeAreNoTrouble) {
  Cluster cluster(4);
  cluster.tick(20);
  decide(cluster, 0, 0, 2);
  for (const BlockNumber number : {std::numeric_limits<BlockNumber>::max(), std::numeric_limits<BlockNumber>::min(), BlockNumber{-1}}) {
    for (const Epoch epoch : {Epoch{0}, Epoch{1}, ~Epoch{0}}) {
      const View view = epoch == 0 ? 1 : ~View{0};
      cluster.hear(0, 1, pbft::ViewChange{{epoch, view, number, {}, {}}, {}, {}});
      cluster.hear(0, 1, pbft::Prepare{epoch, view, number, {}});
      cluster.hear(0, 1, ordering::Commit{epoch, view, number, {}, {}});
      cluster.hear_status(0, 2, number, epoch, view);
    }
  }
  cluster.tick(100);
  decide(cluster, 0, 10, 2);
  EXPECT_EQ(cluster[0].core->status().decided, 4);
}

TEST(GroupCore, TwoWhoLostTheirDisksDoNotBelieveOneAnother) {
  Cluster cluster(4);
  cluster.tick(20);
  decide(cluster, 0, 0, 30);
  cluster.lose_disk(2);
  cluster.lose_disk(3);
  cluster.tick(20'000);
  EXPECT_EQ(cluster[3].core->status().decided, 30);
  EXPECT_EQ(cluster[2].votes_sent + cluster[3].votes_sent, 0);
}

// Its log does not hold the view that it was told of, so after a crash it could say something else.
TEST(GroupCore, WhoLostItsDiskTellsNobodyOfAView) {
  Cluster cluster(4);
  cluster.disable_recovery_blocks(0);
  cluster.tick(20);
  cluster[1].away = true;  // leads block 1
  decide(cluster, 0, 0, 1);
  cluster[1].away = false;
  decide(cluster, 0, 10, 2);
  cluster.lose_disk(3);
  cluster.tick(3'000);
  ASSERT_GT(cluster[3].core->status().view, 0u);
  ASSERT_TRUE(cluster[3].core->status().in_view);
  cluster.hear_status(3, 1, 0, 0, 0);  // of somebody who is in view 0
  EXPECT_EQ(cluster[3].core->status().condition, Condition::votes_lost);
  EXPECT_EQ(cluster[3].votes_sent, 0);
}

TEST(GroupCore, RefusesAKnownTransactionWithACode) {
  Cluster cluster(4);
  cluster.tick(20);
  cluster.submit(0, {transfer(1)});
  cluster.tick(50);
  cluster.submit(0, {transfer(1)});
  cluster.tick(50);
  ASSERT_EQ(cluster[0].verdicts.size(), 1u);
  EXPECT_EQ(cluster[0].verdicts[0].code, Code::already_in_chain);
}

}  // namespace
}  // namespace hanse::group
