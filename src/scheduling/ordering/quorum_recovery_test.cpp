// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/quorum_recovery.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace hanse::ordering::pbft {
namespace {

NodeId node(std::uint8_t index) {
  NodeId id;
  id.bytes[0] = static_cast<std::uint8_t>(index + 1);
  return id;
}

GroupConfig config_of(std::uint8_t sealers) {
  GroupConfig config;
  for (std::uint8_t i = 0; i < sealers; ++i) config.sealers.push_back({node(i), 1});
  return config;
}

// Prepared by nodes 1, 2 and 3.
PreparedRecord prepared(BlockNumber number, View view, std::uint8_t name) {
  PreparedRecord record;
  record.proposal.payload = Bytes(32, name);
  record.proposal.head.number = number;
  record.proposal.head.payload_hash = payload_hash_of(Suite::standard, record.proposal.payload);
  record.prepared = {0,
                     view,
                     number,
                     proposal_hash(Suite::standard, "chain0", "group0", record.proposal.head),
                     {{1, {1}}, {2, {1}}, {3, {1}}}};
  return record;
}

Start stopped(std::uint8_t self, std::vector<Record> records, BlockNumber decided = 10) {
  Start start{config_of(4), node(self), {}, {}, std::move(records), 1};
  start.head.number = decided;
  start.head.certificate = Certificate{0, 0, decided, {}, {}, {{0, {1}}, {1, {1}}, {2, {1}}}};
  return start;
}

const std::vector<LostLog> kLost{{node(2), 77}, {node(3), 78}};

Statement statement(std::uint8_t self, std::vector<Record> records, BlockNumber decided = 10) {
  const auto promise = promise_of(stopped(self, std::move(records), decided), kLost, std::nullopt);
  EXPECT_TRUE(promise) << promise.error().text;
  return promise->statement;
}

std::string refusal(const std::vector<Statement>& statements, const LostLog& self = kLost[0]) {
  const auto recovery = recovery_of(statements, self);
  return recovery ? "taken" : recovery.error().text;
}

Statement under_raft(std::uint8_t self, raft::Term log_term, BlockNumber decided, const std::vector<LostLog>& lost) {
  Start start = stopped(self, {raft::TermRecord{0, 9, {}, log_term}}, decided);
  start.config = config_of(static_cast<std::uint8_t>(2 + lost.size()));
  choose_consensus(start.config.features, ConsensusKind::raft);
  return promise_of(start, lost, std::nullopt).value().statement;
}

TEST(QuorumRecovery, UnderRaftTheMostUpToDateLogIsElected) {
  const auto successor = [](const std::vector<Statement>& all) {
    return recovery_of(all, kLost[0]).value().point.successor;
  };
  EXPECT_EQ(successor({under_raft(0, 5, 10, kLost), under_raft(1, 4, 10, kLost)}), 0u);
  EXPECT_EQ(successor({under_raft(0, 5, 10, kLost), under_raft(1, 5, 11, kLost)}), 1u);
}

TEST(QuorumRecovery, AfterTheLossOfARaftMajorityTheOthersMustBeLevel) {
  const std::vector<LostLog> lost{kLost[0], kLost[1], {node(4), 79}};
  EXPECT_TRUE(refusal({under_raft(0, 5, 10, lost), under_raft(1, 4, 11, lost)}).contains("until they are in sync"));
  EXPECT_EQ(refusal({under_raft(0, 5, 11, lost), under_raft(1, 4, 11, lost)}), "taken");
}

TEST(QuorumRecovery, AllComeToTheSameViewAboveWhatOthersMayHaveAskedFor) {
  for (const View reached : {0, 1, 5, 1'022})
    EXPECT_EQ(statement(0, {ViewRecord{0, reached, {}}}).view, 1'024u) << reached;
  EXPECT_EQ(statement(0, {ViewRecord{0, 1'023, {}}}).view, 2'048u);
  Start later = stopped(0, {ViewRecord{0, 5'000, {}}});
  later.config.epoch = 1;
  EXPECT_EQ(promise_of(later, kLost, std::nullopt)->record->view, 1'024u) << "views of earlier epochs do not count";
}

TEST(QuorumRecovery, AStatementMadeAgainSaysTheSame) {
  std::vector<Record> records{ViewRecord{0, 3, {}}, prepared(11, 3, 7)};
  const auto first = *promise_of(stopped(0, records), kLost, std::nullopt);
  records.erase(records.begin());
  records.push_back(*first.record);
  records.push_back(VoteBound{0, 1'024, 10});  // it ran for a while, and was stopped in good order
  const auto again = *promise_of(stopped(0, records), kLost, std::nullopt);
  EXPECT_EQ(statement_digest(again.statement), statement_digest(first.statement));
  EXPECT_FALSE(promise_of(stopped(0, records), kLost, 1'023)) << "a promise is kept";
  EXPECT_EQ(promise_of(stopped(0, records), kLost, 2'048)->record->view, 2'048u);
  records.push_back(ViewRecord{0, 1'024, NewView{}});  // the group went on
  EXPECT_EQ(promise_of(stopped(0, records), kLost, std::nullopt)->record->view, 2'048u);
}

TEST(QuorumRecovery, OfEachNumberTheClaimOfTheHighestViewIsTaken) {
  const auto recovery = recovery_of(
      std::vector{statement(0, {prepared(11, 0, 1), prepared(12, 0, 2)}), statement(1, {prepared(11, 2, 3)}, 9)},
      kLost[1]);
  ASSERT_TRUE(recovery) << recovery.error().text;
  EXPECT_EQ(recovery->point.decided, 10);
  EXPECT_EQ(recovery->point.claimed, 12);
  EXPECT_EQ(recovery->point.view, 1'024u);
  ASSERT_EQ(recovery->claims.size(), 2u);
  EXPECT_EQ(recovery->claims[0].record.prepared.view, 2u);
}

TEST(QuorumRecovery, WhoHasDecidedANumberIsBelievedWithAProofAlone) {
  Statement liar = statement(0, {ViewRecord{0, 1, {}}});
  liar.decided = 1'000'000;
  EXPECT_EQ(recovery_of(std::vector{liar, statement(1, {ViewRecord{0, 1, {}}})}, kLost[0])->point.decided, 10);
}

TEST(QuorumRecovery, WhatDoesNotFitIsRefusedWithTheReason) {
  const Statement first = statement(0, {prepared(11, 0, 1)}), second = statement(1, {ViewRecord{0, 1, {}}});
  EXPECT_EQ(refusal({first, second}), "taken");
  EXPECT_NE(refusal({first}).find("is missing"), std::string::npos);
  EXPECT_NE(refusal({first, first, second}).find("two statements"), std::string::npos);
  EXPECT_NE(refusal({first, second}, {node(2), 5}).find("a different recovery"), std::string::npos);
  EXPECT_NE(refusal({first, second}, {node(0), 77}).find("do not list this node"), std::string::npos);
  const auto changed = [&](auto change) {
    Statement other = second;
    change(other);
    return refusal({first, other});
  };
  EXPECT_NE(changed([](Statement& one) { one.view = 2'048; }).find("--view 2048"), std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.lost.pop_back(); }).find("disagree on which logs were lost"),
            std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.config.epoch = 1; }).find("until they are in sync"), std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.config.group_id = "group1"; }).find("belongs to group group1"),
            std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.config.sealers[2].weight = 9; }).find("different configurations"),
            std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.header.bytes[0] = 1; }).find("different blocks at height 10"),
            std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.node = node(2); }).find("lost its own log"), std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.node = node(9); }).find("not a sealer"), std::string::npos);
  EXPECT_NE(changed([](Statement& one) { one.reached = ~View{0}; }).find("cannot resume"), std::string::npos);
  Statement forged = first;
  forged.claims[0].record.prepared.signatures.pop_back();
  EXPECT_NE(refusal({forged, second}).find("without a valid proof"), std::string::npos);
}

TEST(QuorumRecovery, WhoLostItsOwnLogStatesNothing) {
  EXPECT_FALSE(promise_of(stopped(0, {VotesLostRecord{5}}), kLost, std::nullopt));
  EXPECT_TRUE(promise_of(stopped(0, {VotesLostRecord{5}, ViewRecord{0, 4, {}}}), kLost, std::nullopt))
      << "it votes again";
  EXPECT_FALSE(promise_of(stopped(2, {ViewRecord{0, 4, {}}}), kLost, std::nullopt)) << "the others name it";
  EXPECT_EQ(promise_of(stopped(9, {}), kLost, std::nullopt).error().code, Code::not_found);
}

TEST(QuorumRecovery, KnowsWhoseLossTheGroupBears) {
  EXPECT_EQ(loss_of(config_of(4), {}), Loss::tolerated);
  EXPECT_EQ(loss_of(config_of(4), std::span(kLost).first(1)), Loss::tolerated);
  EXPECT_EQ(loss_of(config_of(4), kLost), Loss::recoverable);
  EXPECT_EQ(loss_of(config_of(4), std::vector{kLost[0], kLost[1], LostLog{node(1), 1}}), Loss::of_blocks);
}

}  // namespace
}  // namespace hanse::ordering::pbft
