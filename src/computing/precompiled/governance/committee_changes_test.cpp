// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Several changes in one proposal, and what each of them takes.
#include "base/prng.hpp"
#include "computing/precompiled/governance/committee_change.hpp"
#include "computing/precompiled/governance/committee_fixture.hpp"
#include "computing/precompiled/governance/committee_record.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

using enum ProposalStatus;

constexpr std::string_view kSeveral =
    "createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)";

ProposedChange setting(std::string_view key, std::string_view value) {
  return {.type = ProposalType::setting, .name = std::string(key), .value = std::string(value)};
}
ProposedChange weight_of_node(std::uint8_t seed, std::uint32_t weight) {
  return {.type = ProposalType::node_weight, .name = node(seed), .weight = weight, .adds = true};
}
ProposedChange without_node(std::uint8_t seed) { return {.type = ProposalType::node_removal, .name = node(seed)}; }
ProposedChange weight_of_governor(std::uint16_t number, std::uint32_t weight) {
  return {.type = ProposalType::governor, .account = governor(number), .weight = weight};
}
ProposedChange threshold_for(std::string_view subject, std::uint8_t percent) {
  return {.type = ProposalType::threshold, .name = std::string(subject), .rate = percent};
}

struct CommitteeChanges : CommitteeVotes {
  std::uint64_t propose_all(std::uint16_t by, const std::vector<ProposedChange>& changes) {
    std::vector<abi::Value> tuples;
    tuples.reserve(changes.size());
    for (const ProposedChange& change : changes) tuples.emplace_back(abi::Tail{abi::encode(members_of(change))});
    return propose(by, kSeveral, {abi::list(tuples), U256(kBlocks)});
  }
  // By the first governors, as far as it is open.
  ProposalStatus decide(std::uint64_t id, std::uint16_t voters) {
    for (std::uint16_t i = 0; i < voters && status(id) == open; ++i) vote(i, id);
    return status(id);
  }
  std::string refusal_of(const std::vector<ProposedChange>& changes) {
    return propose_all(0, changes) == 0 ? refusal : "taken";
  }
  Bytes rows() {
    Bytes all;
    for (const auto& [table, key] : {std::pair<std::string_view, BytesView>{kCommitteeTable, {}}, {"proposals", {}}})
      append(all, journal->row(table, key).value().value_or(Bytes{}));
    return all;
  }
};

TEST_P(CommitteeChanges, AreMadeTogether) {
  const std::uint64_t id = propose_all(
      0, {setting("TX_count_limit", "2000"), without_node(4), weight_of_governor(9, 2), setting("web3_chain_id", "7")});
  ASSERT_EQ(id, 1u) << refusal;
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(next(), config) << "nothing of it holds before the decision";
  EXPECT_TRUE(vote(2, id)) << refusal;
  EXPECT_EQ(status(id), passed);
  EXPECT_EQ(next().tx_count_limit, 2000u);
  EXPECT_EQ(next().web3_chain_id, 7u);
  EXPECT_EQ(next().sealers.size(), 3u);
  EXPECT_EQ(weight(9), 2u);
  EXPECT_EQ(journal->logs().size(), 1u) << "clients look for one result";
}

TEST_P(CommitteeChanges, TakeWhatTheOneTakesThatTakesMost) {
  govern({3, 2, 2});
  const std::uint64_t id = propose_all(1, {setting("tx_count_limit", "2000"), without_node(4)});
  EXPECT_TRUE(vote(2, id));
  EXPECT_EQ(status(id), open) << "4 of 7 are more than half, not two thirds";
  const Bytes info = call(kProposalManager, "getProposalInfo(uint256)", {U256(id)}).output;
  abi::Reader fields(info);
  EXPECT_EQ(fields.number().value(), U256(0x1003)) << "clients that know one change are shown that one";
  EXPECT_EQ(fields.number().value(), word(governor(1)));
  EXPECT_EQ(fields.number().value(), U256(52));
  EXPECT_EQ(ask_number(kCommitteeManager, "getProposalType(uint256)", {U256(id)}), 52u);
}

TEST_P(CommitteeChanges, KeepTheReleasedWordingWithoutMessagesV2) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::messages_v2));
  config.sealers.resize(2);
  EXPECT_EQ(refusal_of({without_node(1), without_node(2)}), "change 2: the group would have no sealer left (-51101)");
  EXPECT_EQ(refusal_of({setting("tx_count_limit", "1000")}), "nothing would change: it is 1000 already");
  EXPECT_EQ(refusal_of({setting("tx_count_limit", "5"), setting("feature_evm_address", "1")}),
            "change 2: feature_evm_address is not available in this ledger");
  const std::uint64_t first = propose_all(0, {without_node(1)});
  const std::uint64_t second = propose_all(0, {setting("tx_count_limit", "5"), without_node(2)});
  ASSERT_EQ(decide(first, 3), passed);
  ASSERT_TRUE(vote(1, second));
  ASSERT_FALSE(vote(2, second));
  EXPECT_EQ(refusal,
            "it would pass, but cannot be carried out: change 2: the group would have no sealer left (-51101)");
}

TEST_P(CommitteeChanges, AreCheckedUponWhatThoseBeforeThemLeave) {
  config.sealers.resize(2);
  EXPECT_NE(refusal_of({without_node(1), without_node(2)}).find("change 2: the group would have no sealers left"),
            std::string::npos)
      << refusal;
  EXPECT_EQ(next(), config) << "the trial leaves nothing";
  EXPECT_EQ(ask_number(kProposalManager, "_proposalCount()", {}), 0u);
  EXPECT_NE(propose_all(0, {weight_of_node(5, 1), without_node(1), without_node(2)}), 0u)
      << "one that comes in takes their place: " << refusal;
  govern({1, 1});
  EXPECT_NE(refusal_of({weight_of_governor(0, 0), weight_of_governor(1, 0)}).find("the last governor"),
            std::string::npos);
  EXPECT_NE(propose_all(0, {weight_of_governor(0, 0), weight_of_governor(2, 1), weight_of_governor(1, 0)}), 0u)
      << refusal;
}

// On the way from 1, 1, 1, 1 to 4, 4, 4, 4 a sealer has 4 of 7.
TEST_P(CommitteeChanges, MayPassThroughWhatNoneOfThemMayLeave) {
  EXPECT_NE(refusal_of({weight_of_node(1, 4)}).find("4 of 7"), std::string::npos) << refusal;
  const std::uint64_t id =
      propose_all(0, {weight_of_node(1, 4), weight_of_node(2, 4), weight_of_node(3, 4), weight_of_node(4, 4)});
  ASSERT_NE(id, 0u) << refusal;
  EXPECT_EQ(decide(id, 3), passed);
  EXPECT_EQ(next().sealers.front().weight, 4u);
}

TEST_P(CommitteeChanges, LetASealerWeighWhatTheGroupCannotLose) {
  const auto raise = [&] { return propose(0, kSetNode, {node(1), U256(2), U256(), U256(kBlocks)}); };
  govern({1, 1, 1, 1}, 0);
  EXPECT_EQ(raise(), 0u);
  EXPECT_NE(refusal.find("2 of 5"), std::string::npos) << refusal;
  govern({1, 1, 1, 1}, 1);
  EXPECT_NE(raise(), 0u) << refusal;
}

TEST_P(CommitteeChanges, OpenTheListOnWhichTheyPutSomebody) {
  const ProposedChange list{.type = ProposalType::deploy_type, .weight = 1},
      right{.type = ProposalType::deploy_right, .account = governor(9), .adds = true};
  const std::uint64_t id = propose_all(0, {list, right});
  ASSERT_NE(id, 0u) << refusal;
  EXPECT_EQ(decide(id, 3), passed);
  EXPECT_EQ(code(built_in(0x1005), "deployType()", {}), 1);
  EXPECT_EQ(code(built_in(0x1005), "hasDeployAuth(address)", {word(governor(9))}), 1);
  EXPECT_EQ(code(built_in(0x1005), "hasDeployAuth(address)", {word(governor(8))}), 0);
}

TEST_P(CommitteeChanges, AllOfThemOrNone) {
  config.sealers.resize(2);
  const std::uint64_t both = propose_all(0, {setting("tx_count_limit", "2000"), without_node(1)}),
                      other = propose(1, kRemoveNode, {node(2), U256(kBlocks)});
  EXPECT_EQ(decide(other, 3), passed) << refusal;
  EXPECT_TRUE(vote(1, both));
  EXPECT_FALSE(vote(2, both));
  EXPECT_NE(refusal.find("cannot be executed: change 2: the group would have no sealers left"), std::string::npos)
      << refusal;
  EXPECT_EQ(status(both), open);
  EXPECT_EQ(next().tx_count_limit, config.tx_count_limit);
}

TEST_P(CommitteeChanges, BadOnesAreRefusedWithTheReason) {
  EXPECT_NE(refusal_of({}).find("1 to 20 changes"), std::string::npos);
  EXPECT_NE(refusal_of(std::vector(21, without_node(1))).find("1 to 20 changes"), std::string::npos);
  EXPECT_NE(refusal_of({without_node(1), without_node(1)}).find("same item twice"), std::string::npos);
  EXPECT_NE(refusal_of({setting("tx_count_limit", "5"), setting("TX_COUNT_LIMIT", "6")}).find("same item twice"),
            std::string::npos);
  EXPECT_NE(refusal_of({setting("tx_count_limit", "5"), ProposedChange{}}).find("type 0"), std::string::npos);
  EXPECT_NE(refusal_of({setting("tx_count_limit", "5"), weight_of_governor(9, 0)}).find("change 2"), std::string::npos);
  const ProposedChange frozen = status_change(governor(1), 1);
  EXPECT_NE(refusal_of({frozen}).find("governor's status"), std::string::npos);
  EXPECT_NE(propose_all(0, {weight_of_governor(1, 0), frozen}), 0u) << "who leaves may be frozen: " << refusal;
  EXPECT_NE(refusal_of({setting("tx_count_limit", "5"), weight_of_governor(1, 0)}).find("conflicting proposal 1"),
            std::string::npos);
  caller = governor(9);
  EXPECT_EQ(propose_all(9, {setting("tx_count_limit", "5")}), 0u);
  EXPECT_NE(refusal.find("not a governor"), std::string::npos);
  EXPECT_NE(ContractFixture::refusal(kCommitteeManager, kSeveral, {U256(~0ull), U256()}), "");
}

TEST_P(CommitteeChanges, WhatIsSoAlreadyIsNotProposed) {
  EXPECT_NE(refusal_of({setting("tx_count_limit", "1000")}).find("is already 1000"), std::string::npos) << refusal;
  EXPECT_NE(refusal_of({weight_of_governor(1, 1)}).find("is already 1"), std::string::npos) << refusal;
  EXPECT_NE(refusal_of({weight_of_node(5, 0)}).find("already"), std::string::npos) << refusal;
  EXPECT_NE(refusal_of({weight_of_node(1, 1)}).find("already"), std::string::npos) << refusal;
  EXPECT_NE(refusal_of({threshold_for("members", 0)}).find("already"), std::string::npos) << refusal;
  EXPECT_EQ(propose(0, kSetRates, {U256(51), U256(51), U256(kBlocks)}), 0u);
  EXPECT_EQ(propose(0, "createUpgradeVoteComputerProposal(address,uint256)", {word(kCommittee), U256(kBlocks)}), 0u);
  govern({1, 1, 1, 1}, 0);
  EXPECT_NE(propose(0, kSetValue, {"tx_count_limit", "1000", U256(kBlocks)}), 0u) << "under rules 0 it is: " << refusal;
}

TEST_P(CommitteeChanges, ASubjectMayTakeMoreThanTheLeastAndNeverLess) {
  for (const auto& [subject, low] : {std::pair<std::string_view, std::uint8_t>{"settings", 50}, {"members", 66}})
    EXPECT_NE(refusal_of({threshold_for(subject, low)}).find(fmt::format("{}% and 100%", low + 1)), std::string::npos)
        << refusal;
  EXPECT_NE(refusal_of({threshold_for("settings", 101)}), "taken");
  EXPECT_NE(refusal_of({threshold_for("weather", 80)}).find("weather"), std::string::npos);
  const std::uint64_t id = propose_all(0, {threshold_for("settings", 80), threshold_for("members", 100)});
  EXPECT_TRUE(vote(1, id)) << refusal;
  EXPECT_EQ(status(id), open) << "a threshold takes two thirds";
  EXPECT_EQ(decide(id, 3), passed);
  const std::uint64_t changed = propose_all(0, {setting("tx_count_limit", "2000")}),
                      removal = propose(0, kRemoveNode, {node(1), U256(kBlocks)}),
                      deployment =
                          propose(0, "createSetDeployAuthTypeProposal(uint8,uint256)", {U256(1), U256(kBlocks)});
  EXPECT_EQ(decide(changed, 3), open) << "three of four are 75 %";
  EXPECT_EQ(decide(removal, 3), open);
  EXPECT_EQ(decide(deployment, 3), passed) << "other subjects take what they took";
  EXPECT_EQ(decide(changed, 4), passed);
  EXPECT_TRUE(vote(3, removal, false));
  EXPECT_EQ(status(removal), rejected) << "one no is enough where all have to agree";
  EXPECT_EQ(decide(propose_all(0, {threshold_for("members", 0)}), 3), passed) << "two thirds take it back: " << refusal;
  EXPECT_EQ(decide(propose(0, kRemoveNode, {node(1), U256(kBlocks)}), 3), passed);
}

TEST_P(CommitteeChanges, TheRecordTellsWhoVotedWhenAndWhatWasReplaced) {
  const std::uint64_t id = propose_all(0, {setting("tx_count_limit", "2000"), without_node(4)});
  block.number += 5;
  EXPECT_TRUE(vote(1, id, false));
  block.number += 5;
  EXPECT_TRUE(vote(2, id) && vote(3, id)) << refusal;
  decide(propose_all(0, {weight_of_governor(1, 0), weight_of_governor(2, 5)}), 4);
  const Bytes output = call(kProposalManager, "getProposalRecord(uint256)", {U256(id)}).output;
  abi::Reader record(output);
  EXPECT_EQ(record.list().value().size, 2u);
  auto replaced = record.list().value();
  EXPECT_EQ(replaced.items.text().value(), "1000");
  EXPECT_EQ(replaced.items.text().value(), "1");
  const auto numbers = [&] {
    auto list = record.list().value();
    std::vector<U256> all;
    all.reserve(list.size);
    for (std::size_t i = 0; i < list.size; ++i) all.push_back(list.items.number().value());
    return all;
  };
  std::vector<U256> voters;
  for (const std::uint16_t voter : {0, 1, 2, 3}) voters.push_back(word(governor(voter)));
  EXPECT_EQ(numbers(), voters);
  EXPECT_EQ(numbers(), voters);
  EXPECT_EQ(numbers(), (std::vector{U256(1), U256(0), U256(1), U256(1)}));
  EXPECT_EQ(numbers(), (std::vector{U256(100), U256(105), U256(110), U256(110)}));
  EXPECT_EQ(numbers(), std::vector(4, U256(1)));
  for (const std::uint64_t expected : {110, 3, 1, 4}) EXPECT_EQ(record.number().value(), U256(expected));
}

// An older committee counts the votes about its rules as any version does, and has them once they pass.
TEST_P(CommitteeChanges, AnOlderCommitteeDecidesToTakeNewerRules) {
  govern({1, 1, 1, 1}, 0);
  EXPECT_EQ(propose_all(0, {setting("tx_count_limit", "2000")}), 0u);
  EXPECT_EQ(refusal, "the contract has no such function");
  EXPECT_EQ(ask_number(kCommittee, "getWeight(address)", {word(kCommitteeRules)}), 0u);
  const std::uint64_t id = propose(0, kUpdateGovernor, {word(kCommitteeRules), U256(1), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(committee().rules, 0);
  EXPECT_EQ(decide(id, 3), passed);
  EXPECT_EQ(committee().rules, 1);
  EXPECT_EQ(committee().governors.size(), 4u);
  EXPECT_EQ(ask_number(kCommittee, "getWeight(address)", {word(kCommitteeRules)}), 1u);
  EXPECT_NE(propose_all(0, {setting("tx_count_limit", "2000")}), 0u) << refusal;
  EXPECT_EQ(propose(0, kUpdateGovernor, {word(kCommitteeRules), U256(), U256(kBlocks)}), 0u) << "nor back";
  const std::uint64_t unknown = propose(0, kUpdateGovernor, {word(kCommitteeRules), U256(2), U256(kBlocks)});
  EXPECT_TRUE(vote(1, unknown));
  EXPECT_FALSE(vote(2, unknown));
  EXPECT_NE(refusal.find("rules up to version 1"), std::string::npos) << refusal;
}

// A call costs what it cost at first, however many proposals are open; so does looking at one of them.
TEST_P(CommitteeChanges, TenThousandOpenProposalsMakeNoCallDearer) {
  const auto gas_of_one = [&](std::uint16_t number) {
    caller = governor(0);
    const vm::Outcome outcome =
        call(kCommitteeManager, kUpdateGovernor, {word(governor(number)), U256(1), U256(kBlocks)});
    EXPECT_EQ(outcome.ending, vm::Ending::success) << why(outcome);
    return outcome.gas_used;
  };
  const std::uint64_t at_first = gas_of_one(100);
  for (std::uint16_t i = 101; i < 10'100; ++i) ASSERT_NE(gas_of_one(i), 0u);
  EXPECT_LE(gas_of_one(10'100), at_first + 100) << "but for the digits of its number";
  EXPECT_TRUE(vote(1, 5'000)) << refusal;
  EXPECT_LT(call(kProposalManager, "getProposalInfo(uint256)", {U256(5'000)}).gas_used, 50'000u);
}

// Code that sends `input` to the committee while its contract is being made.
vm::Assembly constructor_that_sends(BytesView input) {
  constexpr std::size_t kWord = 32;
  vm::Assembly code;
  for (std::size_t at = 0; at < input.size(); at += kWord) {
    Bytes word = to_bytes(input.subspan(at, std::min(kWord, input.size() - at)));
    word.resize(kWord);
    code.push(BytesView(word)).push(at).op({vm::MSTORE});
  }
  return code.call(kCommitteeManager, 0, input.size()).return_top();
}

TEST_P(CommitteeChanges, OfAGovernorIsWhatItSendsItselfAndNotWhatItsContractsDo) {
  const Bytes own_vote = call_of(suite, kVote, {U256(1), U256(1)});
  for (const vm::Op how : {vm::CALL, vm::DELEGATECALL, vm::STATICCALL}) {
    const Address proxy = proxy_of(kCommitteeManager, how);
    govern({1, 1, 1, 1});
    caller = governor(0);
    EXPECT_NE(call(proxy, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)}).ending, vm::Ending::success);
    EXPECT_EQ(ask_number(kProposalManager, "_proposalCount()", {}), 0u);
    EXPECT_EQ(propose(1, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)}), 1u);
    caller = governor(0);
    EXPECT_NE(call(proxy, kVote, {U256(1), U256(1)}).ending, vm::Ending::success) << static_cast<int>(how);
    const Bytes code = constructor_that_sends(own_vote).bytes;
    EXPECT_TRUE(start({.keep_nonce = true, .from = caller, .gas_limit = 10'000'000, .input = code}));
    EXPECT_TRUE(vote(0, 1)) << "its own vote is still free: " << refusal;
  }
}

// Any bundle that is taken can be carried out; one that is refused leaves no trace.
TEST_P(CommitteeChanges, WhatIsTakenCanBeCarriedOut) {
  std::size_t taken = 0;
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    Prng random(seed);
    govern({1, 1, 1, 1});
    std::vector<ProposedChange> changes;
    for (std::uint64_t left = 1 + random.below(5); left > 0; --left) {
      const auto seat = static_cast<std::uint8_t>(1 + random.below(6));
      switch (random.below(5)) {
        case 0:
          changes.push_back(weight_of_node(seat, static_cast<std::uint32_t>(random.below(4))));
          break;
        case 1:
          changes.push_back(without_node(seat));
          break;
        case 2:
          changes.push_back(weight_of_governor(seat, static_cast<std::uint32_t>(random.below(3))));
          break;
        case 3:
          changes.push_back(threshold_for("accounts", static_cast<std::uint8_t>(50 + random.below(60))));
          break;
        default:
          changes.push_back(setting("tx_count_limit", std::to_string(random.below(3) * 1000)));
      }
    }
    const Bytes before = rows();
    const std::uint64_t id = propose_all(0, changes);
    if (id == 0) {
      ASSERT_EQ(rows(), before) << seed << ": " << refusal;
      ASSERT_EQ(next(), config) << seed;
      continue;
    }
    ASSERT_EQ(decide(id, 4), passed) << seed << ": " << refusal;
    ASSERT_TRUE(check_config(next())) << seed;
    ASSERT_TRUE(check_committee(committee())) << seed;
    ++taken;
  }
  EXPECT_GT(taken, 10u);
}

// A sole governor decides at once whatever the bytes happen to say.
TEST_P(CommitteeChanges, AlteredBytesLeaveASoundCommittee) {
  std::vector<abi::Value> tuples;
  for (const ProposedChange& change : {weight_of_governor(1, 2), setting("tx_count_limit", "2000"), without_node(4)})
    tuples.emplace_back(abi::Tail{abi::encode(members_of(change))});
  const Bytes several = call_of(suite, kSeveral, {abi::list(tuples), U256(kBlocks)}),
              signers = call_of(suite, "setSigners(address[],uint32)",
                                {abi::list(std::vector<abi::Value>{word(governor(0)), word(governor(7))}), U256(1)});
  std::size_t taken = 0;
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    Prng random(seed);
    if (seed % 20 == 0) govern({1});
    Bytes input = seed % 4 == 0 ? signers : several;
    for (std::uint64_t left = random.below(4); left > 0; --left)
      input[4 + random.below(input.size() - 4)] = static_cast<std::uint8_t>(random.below(256));
    input.resize(input.size() - random.below(2) * random.below(input.size() - 4));
    const Bytes before = rows();
    const auto outcome = start(
        {.keep_nonce = true, .from = governor(0), .to = kCommitteeManager, .gas_limit = 50'000'000, .input = input});
    ASSERT_TRUE(outcome);
    if (outcome->ending == vm::Ending::success) ++taken;
    else ASSERT_EQ(rows(), before) << seed;
    ASSERT_TRUE(check_committee(committee())) << seed;
    ASSERT_TRUE(check_config(next())) << seed;
  }
  EXPECT_GT(taken, 100u);
}

INSTANTIATE_TEST_SUITE_P(Suites, CommitteeChanges, testing::Values(Suite::standard, Suite::sm));

// What governors can and cannot do to a rotating committee.
struct WorkingSealers : CommitteeVotes {
  const KeyPair entrant = *KeyPair::from_secret(suite, SecretKey{{1}});

  WorkingSealers() {
    begin_rotation(config, {.seats = 5});
    config.candidates = {{entrant.public_key}};
    govern({3, 1, 1});
  }
  std::uint64_t propose_setting(std::string_view key) {
    return propose(0, "createSetSysConfigProposal(string,string,uint256)", {key, "3", U256(100)});
  }
};

TEST_P(WorkingSealers, SeatsAndTermWeightsTakeTwoThirds) {
  EXPECT_EQ(status(propose_setting("tx_count_limit")), ProposalStatus::passed) << refusal;
  EXPECT_EQ(status(propose_setting(kSeatsKey)), ProposalStatus::open);
  const auto id = propose_setting(std::string(kTermWeightKey) + node(1));
  call(built_in(0x1003), "setTermWeight(string,uint256)", {node(1), U256(7)});
  EXPECT_EQ(next().sealers[0].term_weight, 0u);
  EXPECT_TRUE(vote(1, id)) << refusal;
  EXPECT_EQ(next().sealers[0].term_weight, 3u);
}

TEST_P(WorkingSealers, AFrozenAccountStillClaimsItsSeat) {
  const Transaction claim = seat_claim(config, entrant, 0);
  call(built_in(0x10003), "setAccountStatus(address,uint8)", {word(claim.sender), U256(1)});
  caller = claim.sender;
  ASSERT_EQ(why(call(kCommittee, "getWeight(address)", {word(caller)})), "Account is frozen.");
  const auto outcome =
      start({.keep_nonce = true, .from = caller, .to = claim.to, .gas_limit = 100'000, .input = claim.input});
  EXPECT_EQ(outcome.value().ending, vm::Ending::success);
  EXPECT_EQ(next().sealers.front().node, entrant.public_key);
}

INSTANTIATE_TEST_SUITE_P(Suites, WorkingSealers, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
