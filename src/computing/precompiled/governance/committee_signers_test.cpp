// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Governors that are organisations: several accounts sign for one vote.
#include <map>

#include "base/prng.hpp"
#include "computing/precompiled/governance/committee_fixture.hpp"

namespace hanse::precompiled {
namespace {

using enum ProposalStatus;

constexpr std::string_view kSetSigners = "setSigners(address[],uint32)";
constexpr std::uint16_t kAnn = 20, kBen = 21, kCarl = 22, kDora = 23;  // of the organisation that is governor 0

struct CommitteeSigners : CommitteeVotes {
  // 1: it holds; 0: not yet, or refused, and then `refusal` says why.
  std::uint64_t let_sign(std::uint16_t by, std::initializer_list<std::uint16_t> signers, std::uint32_t needed) {
    std::vector<abi::Value> accounts;
    for (const std::uint16_t signer : signers) accounts.emplace_back(word(governor(signer)));
    return propose(by, kSetSigners, {abi::list(accounts), U256(needed)});
  }
  std::uint64_t propose_limit(std::uint16_t by, std::string_view value = "2000") {
    return propose(by, kSetValue, {"tx_count_limit", value, U256(kBlocks)});
  }
  std::size_t agreeing(std::uint64_t id) {
    const Bytes info = call(kProposalManager, "getProposalInfo(uint256)", {U256(id)}).output;
    abi::Reader fields(info);
    for (int i = 0; i < 5; ++i) EXPECT_TRUE(fields.number());
    return fields.list().value().size;
  }
};

TEST_P(CommitteeSigners, TwoOfThreeMakeUpAVote) {
  ASSERT_EQ(let_sign(0, {kAnn, kBen, kCarl}, 2), 1u) << refusal;
  const std::uint64_t id = propose_limit(1);
  EXPECT_TRUE(vote(2, id));
  EXPECT_FALSE(vote(0, id)) << "it has left its vote to others";
  EXPECT_TRUE(vote(kAnn, id)) << refusal;
  EXPECT_EQ(agreeing(id), 2u);
  EXPECT_FALSE(vote(kAnn, id)) << "nobody signs twice";
  EXPECT_EQ(status(id), open);
  EXPECT_TRUE(vote(kBen, id)) << refusal;
  EXPECT_EQ(status(id), passed);
  EXPECT_EQ(agreeing(id), 3u) << "clients see the governor, not who signs for it";
  EXPECT_EQ(weight(0), 1u);
  EXPECT_EQ(ask_number(kCommitteeManager, "isGovernor(address)", {word(governor(0))}), 1u);
}

TEST_P(CommitteeSigners, ItDisagreesOnceItCannotAgree) {
  govern({1});
  ASSERT_EQ(let_sign(0, {kAnn, kBen, kCarl}, 2), 1u) << refusal;
  const std::uint64_t id = propose_limit(kAnn);
  ASSERT_NE(id, 0u) << refusal;
  EXPECT_TRUE(vote(kBen, id, false));
  EXPECT_EQ(status(id), open);
  EXPECT_TRUE(vote(kCarl, id, false));
  EXPECT_EQ(status(id), rejected);
}

TEST_P(CommitteeSigners, TheyAloneSayWhoSigns) {
  ASSERT_EQ(let_sign(0, {kAnn, kBen, kCarl}, 2), 1u) << refusal;
  EXPECT_EQ(let_sign(kAnn, {kAnn, kDora}, 1), 0u);
  EXPECT_EQ(refusal, "") << "one of two has asked for it";
  EXPECT_EQ(let_sign(kAnn, {kDora, kAnn}, 1), 0u) << "he asks once, however often";
  EXPECT_EQ(let_sign(kBen, {kAnn, kDora}, 2), 0u) << "that is something else";
  EXPECT_EQ(let_sign(1, {kAnn}, 1), 0u);
  EXPECT_NE(refusal.find("another governor"), std::string::npos) << refusal;
  EXPECT_EQ(let_sign(kBen, {kDora, kAnn}, 1), 1u) << "in any order: " << refusal;
  EXPECT_EQ(committee().governors.front().signers.size(), 2u);
  EXPECT_EQ(let_sign(kBen, {kBen}, 1), 0u);
  EXPECT_NE(refusal.find("not a signer for any governor"), std::string::npos) << refusal;
}

TEST_P(CommitteeSigners, VotesOfThoseWhoNoLongerSignCountForNothing) {
  govern({1, 1, 1});
  ASSERT_EQ(let_sign(0, {0, kAnn, kBen}, 2), 1u) << refusal;
  const std::uint64_t id = propose_limit(kAnn);
  EXPECT_TRUE(vote(1, id));
  for (const std::uint16_t by : {std::uint16_t{0}, kBen}) let_sign(by, {0, kBen, kCarl}, 2);
  EXPECT_FALSE(vote(kAnn, id));
  EXPECT_TRUE(vote(0, id)) << refusal;
  EXPECT_EQ(status(id), open);
  for (const std::uint16_t by : {std::uint16_t{0}, kBen}) let_sign(by, {0, kAnn, kBen}, 2);
  EXPECT_EQ(ask_number(kProposalManager, "refreshProposalStatus(uint256)", {U256(id)}), 1u) << "her old vote is gone";
  EXPECT_TRUE(vote(kAnn, id)) << "and she votes again: " << refusal;
  EXPECT_EQ(status(id), passed) << "the vote of 0 still stands";
}

TEST_P(CommitteeSigners, BadOnesAreRefused) {
  const auto refused = [&](std::initializer_list<std::uint16_t> signers, std::uint32_t needed) {
    return let_sign(0, signers, needed) == 0 && !refusal.empty();
  };
  EXPECT_TRUE(refused({}, 0));
  EXPECT_TRUE(refused({kAnn}, 0));
  EXPECT_TRUE(refused({kAnn}, 2));
  EXPECT_TRUE(refused({kAnn, kAnn}, 1));
  EXPECT_TRUE(refused({kAnn, 1}, 1)) << "that is a governor";
  EXPECT_EQ(let_sign(1, {kAnn, kBen}, 1), 1u);
  EXPECT_TRUE(refused({kAnn, kCarl}, 1)) << "she signs for another one";
  EXPECT_EQ(let_sign(9, {kAnn}, 1), 0u);
  EXPECT_NE(refusal.find("not a signer for any governor"), std::string::npos) << refusal;
}

// Somebody may be called a signer by others before he governs.
TEST_P(CommitteeSigners, WhoGovernsVotesForHimself) {
  ASSERT_EQ(let_sign(0, {kAnn, kBen}, 1), 1u) << refusal;
  const std::uint64_t id = propose(1, kUpdateGovernor, {word(governor(kAnn)), U256(1), U256(kBlocks)});
  EXPECT_TRUE(vote(2, id) && vote(3, id)) << refusal;
  const std::uint64_t limit = propose_limit(kAnn);
  EXPECT_TRUE(vote(kBen, limit)) << refusal;
  EXPECT_EQ(agreeing(limit), 2u);
}

TEST_P(CommitteeSigners, WhoComesToGovernIsHeardOnce) {
  ASSERT_EQ(let_sign(0, {kAnn}, 1), 1u) << refusal;
  const std::uint64_t limit = propose_limit(kAnn);
  const std::uint64_t id = propose(1, kUpdateGovernor, {word(governor(kAnn)), U256(1), U256(kBlocks)});
  EXPECT_TRUE(vote(2, id) && vote(3, id)) << refusal;
  EXPECT_TRUE(vote(kAnn, limit)) << refusal;
  EXPECT_EQ(agreeing(limit), 1u) << "her vote for 0 would count beside her own";
}

TEST_P(CommitteeSigners, OneOfTwoFreezesNoAccount) {
  constexpr std::string_view kSetStatus = "setAccountStatus(address,uint8)";
  const Address accounts = built_in(0x10003), stranger = governor(30);
  const auto set_status = [&](std::uint16_t by, std::uint64_t status) {
    caller = governor(by);
    return ask_number(accounts, kSetStatus, {word(stranger), U256(status)});
  };
  const auto is_frozen = [&] { return ask_number(accounts, "getAccountStatus(address)", {word(stranger)}) == 1; };
  ASSERT_EQ(let_sign(0, {kAnn, kBen, kCarl}, 2), 1u) << refusal;
  EXPECT_EQ(set_status(kAnn, 1), 1u) << "undecided";
  EXPECT_FALSE(is_frozen());
  EXPECT_EQ(set_status(kBen, 1), 0u);
  EXPECT_TRUE(is_frozen()) << "both are as good as one governor";
  EXPECT_EQ(set_status(kCarl, 0), 1u);
  EXPECT_TRUE(is_frozen());
  EXPECT_EQ(set_status(kAnn, 0), 0u);
  EXPECT_FALSE(is_frozen());
  caller = governor(1);
  EXPECT_NE(ContractFixture::why(call(accounts, kSetStatus, {word(governor(kAnn)), U256(1)})).find("governor's status"),
            std::string::npos);
}

// Whoever votes in whatever order: a governor's weight counts exactly while enough of its signers stand to their yes.
TEST_P(CommitteeSigners, OnlyEnoughSignersMoveTheWeight) {
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    Prng random(seed);
    govern({5, 1, 1, 1});
    std::uint32_t needed = static_cast<std::uint32_t>(1 + random.below(4));
    ASSERT_EQ(let_sign(0, {kAnn, kBen, kCarl, kDora}, needed), 1u) << refusal;
    const std::uint64_t id = propose_limit(1);
    std::map<std::uint16_t, bool> cast;
    for (int step = 0; step < 12 && status(id) == open; ++step) {
      const auto who = static_cast<std::uint16_t>(kAnn + random.below(5));
      const bool agrees = random.chance(1, 2), may = who <= kDora && !cast.contains(who);
      ASSERT_EQ(vote(who, id, agrees), may) << seed << ": " << refusal;
      if (may) cast[who] = agrees;
      std::size_t yes = 0;
      for (const auto& [signer, agreed] : cast) yes += agreed;
      const std::size_t no = cast.size() - yes;
      ASSERT_EQ(status(id), yes >= needed ? passed : 4 - no < needed ? rejected : open) << seed;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Suites, CommitteeSigners, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
