// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/tars.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled {
namespace {

const Address kAccounts = built_in(0x10003), kUser = vm::address(2);
constexpr std::int32_t kFrozen = number_of(TransactionStatus::account_frozen);
constexpr std::int64_t kUndecided = 1;

Address governor(std::uint16_t number) { return vm::address(0xe00 + number); }

// Three governors of equal weight.
struct Accounts : ContractFixture {
  std::string refusal, remark;

  Accounts() {
    config.features.set(Feature::governance);
    config.features.bits &= ~(1ull << static_cast<int>(Feature::timed_governance));
    govern(3);
  }
  void govern(std::uint16_t count) {
    Committee committee;
    for (std::uint16_t i = 0; i < count; ++i) committee.governors.push_back({governor(i), 1});
    contracts = precompiled::contracts(config);
    begin();
    EXPECT_TRUE(journal->set_row(kCommitteeTable, {}, tars::encode(committee)));
  }
  vm::Outcome send(const Address& from, const Address& to, const Bytes& input) {
    journal->end_transaction(true);
    journal->begin_transaction();
    vm::Message sent = message(to, input);
    sent.from = from;
    return start(sent).value_or(vm::Outcome{});
  }
  std::int64_t set_status(const Address& from, std::uint64_t status, const Address& account = kUser) {
    const Bytes input = call_of(suite, "setAccountStatus(address,uint8)", {U256::from_be(account), U256(status)});
    const vm::Outcome outcome = send(from, kAccounts, input);
    const bool is_done = outcome.ending == vm::Ending::success;
    refusal = is_done ? "" : why(outcome);
    remark = is_done ? outcome.text : "";
    return is_done ? static_cast<std::int64_t>(U256::from_be(outcome.output).limbs[0]) : INT64_MIN;
  }
  std::int64_t status() { return code(kAccounts, "getAccountStatus(address)", {U256::from_be(kUser)}); }
  std::int32_t use() { return send(kUser, vm::address(3), {}).refusal; }
  void wait(BlockNumber blocks) { block.number += blocks; }
};

TEST_P(Accounts, OneGovernorFreezesAtOnceButNotForEver) {
  EXPECT_EQ(use(), 0);
  EXPECT_EQ(set_status(governor(0), 1), 0) << refusal;
  EXPECT_EQ(remark, fmt::format("frozen until block {}; to extend the freeze, more governors must approve proposal 1",
                                100 + kVotingBlocks));
  EXPECT_EQ(status(), 1);
  EXPECT_EQ(use(), kFrozen);
  wait(kVotingBlocks);
  EXPECT_EQ(use(), kFrozen);
  wait(1);
  EXPECT_EQ(use(), 0);
  EXPECT_EQ(status(), 0);
  for (const std::uint16_t again : {0, 1}) {
    EXPECT_EQ(set_status(governor(again), 1), again == 0 ? kUndecided : 0)
        << "only together, from then on: " << refusal;
    EXPECT_EQ(use(), again == 0 ? 0 : kFrozen);
  }
}

TEST_P(Accounts, ATimedFreezeLastsAWeekHoweverManyBlocksThatIs) {
  config.features.set(Feature::timed_governance);
  block.time_s = 1'800'000'000;
  EXPECT_EQ(set_status(governor(0), 1), 0) << refusal;
  EXPECT_EQ(remark, "frozen until 2027-01-22T08:00:00Z; to extend the freeze, more governors must approve proposal 1");
  wait(10 * kVotingBlocks);
  block.time_s += kVotingSeconds - 1;
  EXPECT_EQ(set_status(governor(1), 0), 0);
  EXPECT_EQ(set_status(governor(0), 1), 0) << "freezing again does not extend it";
  block.time_s += 1;
  EXPECT_EQ(use(), kFrozen);
  block.time_s += 1;
  EXPECT_EQ(use(), 0);
  EXPECT_EQ(status(), 0);
}

TEST_P(Accounts, AFreezeFromBeforeTimedGovernanceEndsWithItsBlock) {
  EXPECT_EQ(set_status(governor(0), 1), 0) << refusal;
  config.features.set(Feature::timed_governance);
  block.time_s += 10 * kVotingSeconds;
  EXPECT_EQ(use(), kFrozen);
  wait(kVotingBlocks + 1);
  EXPECT_EQ(use(), 0);
}

TEST_P(Accounts, ASecondGovernorConfirmsAFreeze) {
  EXPECT_EQ(set_status(governor(0), 1), 0);
  EXPECT_EQ(set_status(governor(0), 1), 0) << "asked twice, it counts once";
  EXPECT_EQ(set_status(governor(1), 1), 0);
  EXPECT_EQ(remark, "") << "it has no end that somebody would have to know";
  wait(10 * kVotingBlocks);
  EXPECT_EQ(use(), kFrozen);
  EXPECT_EQ(set_status(governor(2), 0), kUndecided) << "nor does one governor lift it";
  EXPECT_EQ(use(), kFrozen);
  EXPECT_EQ(set_status(governor(0), 0), 0);
  EXPECT_EQ(use(), 0);
}

TEST_P(Accounts, AnyGovernorLiftsWhatOneHasFrozen) {
  EXPECT_EQ(set_status(governor(0), 1), 0);
  EXPECT_EQ(set_status(governor(1), 0), 0);
  EXPECT_EQ(use(), 0);
  wait(5);
  EXPECT_EQ(set_status(governor(0), 1), 0) << "the same proposal is open";
  EXPECT_EQ(use(), kFrozen);
  wait(kVotingBlocks - 4);
  EXPECT_EQ(use(), 0) << "it does not last longer for that";
}

TEST_P(Accounts, OnlyTheCommitteeAbolishes) {
  EXPECT_EQ(set_status(governor(0), 2), kUndecided) << refusal;
  EXPECT_EQ(remark, "proposal 1 is open: more governors must approve it");
  EXPECT_EQ(use(), 0);
  EXPECT_EQ(set_status(governor(1), 1), 0) << "freezing need not wait: " << refusal;
  EXPECT_EQ(use(), kFrozen);
  EXPECT_EQ(set_status(governor(2), 2), 0) << refusal;
  EXPECT_EQ(status(), 2);
  EXPECT_EQ(use(), number_of(TransactionStatus::account_abolished));
  EXPECT_EQ(set_status(governor(0), 0), INT64_MIN);
  EXPECT_EQ(refusal, "Account already abolish, should not set any status.");
}

TEST_P(Accounts, AFreezeThatWasLiftedKeepsNobodyFromAbolishing) {
  EXPECT_EQ(set_status(governor(0), 1), 0);
  EXPECT_EQ(set_status(governor(1), 0), 0);
  EXPECT_EQ(set_status(governor(0), 2), kUndecided) << refusal;
  EXPECT_EQ(set_status(governor(1), 2), 0) << refusal;
  EXPECT_EQ(status(), 2);
}

TEST_P(Accounts, UnfreezingTakesBackTheVoteToFreeze) {
  EXPECT_EQ(set_status(governor(0), 1), 0);
  EXPECT_EQ(set_status(governor(0), 0), 0);
  EXPECT_EQ(code(kProposalManager, "getProposalStatus(uint256)", {U256(1)}), 4) << "withdrawn";
  EXPECT_EQ(set_status(governor(1), 1), 0);
  EXPECT_EQ(set_status(governor(1), 0), 0) << "a single governor froze it, so a single one can unfreeze it";
  EXPECT_EQ(use(), 0);
}

TEST_P(Accounts, UnfreezingKeepsTheVotesOfOtherGovernors) {
  govern(5);
  for (const std::uint16_t number : {0, 1}) set_status(governor(number), 1);
  EXPECT_EQ(set_status(governor(0), 0), 0);
  set_status(governor(2), 1);
  EXPECT_EQ(code(kProposalManager, "getProposalStatus(uint256)", {U256(1)}), 1) << "open";
  set_status(governor(3), 1);
  EXPECT_EQ(code(kProposalManager, "getProposalStatus(uint256)", {U256(1)}), 2) << "passed";
}

TEST_P(Accounts, FreezingTakesBackTheVoteToUnfreeze) {
  for (const std::uint16_t number : {0, 1}) set_status(governor(number), 1);
  EXPECT_EQ(set_status(governor(0), 0), kUndecided);
  EXPECT_EQ(set_status(governor(0), 1), 0);
  EXPECT_EQ(set_status(governor(1), 0), kUndecided);
}

TEST_P(Accounts, UnfreezingKeepsTheVoteToFreezeUnderRulesV1) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
  set_status(governor(0), 1);
  set_status(governor(0), 0);
  EXPECT_EQ(code(kProposalManager, "getProposalStatus(uint256)", {U256(1)}), 1) << "open";
}

TEST_P(Accounts, ASoleGovernorDecidesAlone) {
  govern(1);
  EXPECT_EQ(set_status(governor(0), 1), 0);
  wait(10 * kVotingBlocks);
  EXPECT_EQ(use(), kFrozen);
  EXPECT_EQ(set_status(governor(0), 0), 0);
  EXPECT_EQ(use(), 0);
  EXPECT_EQ(set_status(governor(0), 2), 0);
  EXPECT_EQ(use(), number_of(TransactionStatus::account_abolished));
}

TEST_P(Accounts, RefusesStrangersGovernorsAndContracts) {
  EXPECT_EQ(set_status(kUser, 1, vm::address(7)), -50000);
  EXPECT_EQ(set_status(governor(0), 1, governor(1)), INT64_MIN);
  EXPECT_EQ(refusal, "Should not set governor's status.");
  EXPECT_EQ(set_status(governor(0), 0, governor(1)), 0) << "lifting is no harm";
  EXPECT_EQ(set_status(governor(0), 3), INT64_MIN);
  EXPECT_EQ(set_status(governor(0), 256), INT64_MIN);
  put(vm::address(0x55), vm::Assembly().op({vm::STOP}));
  govern(3);
  EXPECT_EQ(set_status(governor(0), 1, vm::address(0x55)), -51900);
  proxy_of(kAccounts, vm::CALL);
  govern(3);
  const Bytes input = call_of(suite, "setAccountStatus(address,uint8)", {U256::from_be(kUser), U256(1)});
  EXPECT_EQ(send(governor(0), vm::address(0x7001), input).output, abi::encode({abi::signed_number(-50000)}))
      << "through a contract";
}

INSTANTIATE_TEST_SUITE_P(Suites, Accounts, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::standard ? "Standard" : "Sm"; });

}  // namespace
}  // namespace hanse::precompiled
