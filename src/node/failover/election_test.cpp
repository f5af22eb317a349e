// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/election.hpp"

#include <gtest/gtest.h>

#include "node/failover/etcd_messages.hpp"

namespace hanse::failover {
namespace {

using Kind = Decision::Kind;

PairRow row_of_other() {
  return {.term = 3, .primary = "a", .life = 11, .standby = 77, .holders = {{"g", 1}, {"h", 2}}, .pair = 9};
}

Candidate candidate_with(std::map<std::string, StoreMark> stores) {
  return {.name = "b", .life = 22, .stores = std::move(stores)};
}

TEST(Election, OnlyTheFounderBeginsAPairAndOnlyOnce) {
  Candidate candidate = candidate_with({{"g", {.id = 1}}});
  EXPECT_EQ(decide(candidate, {}).kind, Kind::wait);
  candidate.founds = true;
  EXPECT_EQ(decide(candidate, {}).row, (PairRow{1, "b", 22, 0, {{"g", 1}}, 22}));
  candidate.stores["g"].term = 1;
  EXPECT_TRUE(decide(candidate, {}).failure_reason.contains("etcd has lost its data"));
}

TEST(Election, AStandbyTakesOverOnlyWithTheCopyThatTheRowNames) {
  Candidate candidate = candidate_with({{"g", {.id = 5, .term = 3}}});
  EXPECT_EQ(decide(candidate, row_of_other()).kind, Kind::follow);
  candidate.lost_copy = 78;
  EXPECT_EQ(decide(candidate, row_of_other()).kind, Kind::follow);
  candidate.lost_copy = 77;
  const Decision decision = decide(candidate, row_of_other());
  EXPECT_EQ(decision.row, (PairRow{4, "b", 22, 0, {{"g", 5}, {"h", 2}}, 9}));
  EXPECT_EQ(decide(candidate, decision.row).kind, Kind::lead);
}

TEST(Election, ARestoredEtcdIsNotBelieved) {
  EXPECT_EQ(decide(candidate_with({{"g", {.id = 1, .term = 3}}}), row_of_other()).kind, Kind::put);
  Candidate candidate = candidate_with({{"g", {.id = 1, .term = 5}}});
  EXPECT_EQ(decide(candidate, row_of_other()).kind, Kind::wait);
  candidate.promoted_over = 11;
  EXPECT_EQ(decide(candidate, row_of_other()).row.term, 6u);
}

TEST(Election, APromotionLapsesWhenAnotherProcessHasLedSince) {
  Candidate candidate = candidate_with({{"g", {.id = 5, .term = 1}}});
  candidate.promoted_over = 0;
  EXPECT_EQ(decide(candidate, {}).kind, Kind::put);
  EXPECT_EQ(decide(candidate, row_of_other()).kind, Kind::follow);
}

TEST(Election, APairThatWasFoundedAgainDoesNotOverwriteTheOldOne) {
  Candidate candidate = candidate_with({{"g", {.id = 5, .term = 1, .pair = 8}}});
  EXPECT_TRUE(decide(candidate, row_of_other()).failure_reason.contains("has diverged"));
  candidate.promoted_over = 11;
  EXPECT_EQ(decide(candidate, row_of_other()).row.pair, 8u);
}

TEST(Election, AGroupThatWasStoppedAtAFailoverKeepsItsHolder) {
  EXPECT_EQ(decide(candidate_with({{"g", {.id = 1}}, {"new", {.id = 9}}}), row_of_other()).row.holders.size(), 3u);
  const Decision split = decide(candidate_with({{"g", {.id = 1}}, {"h", {.id = 9}}}), row_of_other());
  EXPECT_EQ(split.kind, Kind::wait);
  EXPECT_TRUE(split.failure_reason.ends_with("has them for group h"));
}

// As etcd 3.4.23 answers.
TEST(EtcdAnswer, GivesTheRowOrItsAbsence) {
  const auto absent = parse_etcd_answer(
      R"({"header":{"revision":"1"},"succeeded":true,"responses":[{"response_range":{"header":{"revision":"1"}}}]})");
  ASSERT_TRUE(absent);
  EXPECT_FALSE(absent->row);
  PairRow row = row_of_other();
  row.progress = {4, {{"g", ~std::uint64_t{0}, 3, 12}}};
  const std::string request = etcd_request("k", Revision{7, row});
  EXPECT_TRUE(request.contains(R"("mod_revision":"7")"));
  const std::size_t at = request.find(R"("value":)");
  const auto answer_with = [](const std::string& value) {
    return parse_etcd_answer(R"({"responses":[{"response_put":{}},{"response_range":{"kvs":[{"mod_revision":"8",)" +
                             value + "}]}}]}");
  };
  const auto present = answer_with(request.substr(at, request.find('}', at) - at));
  ASSERT_TRUE(present);
  EXPECT_EQ(present->number, 8);
  EXPECT_EQ(present->row, row);
  for (const char* value : {R"("value":"e30=")", R"("value":"!")", R"("value":7)", R"("key":"")"})
    EXPECT_FALSE(answer_with(value)) << value;
}

}  // namespace
}  // namespace hanse::failover
