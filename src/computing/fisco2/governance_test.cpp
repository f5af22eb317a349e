// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/fisco2_fixture.hpp"
#include "computing/precompiled/governance/committee_fixture.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr Address kLifeCycle = built_in(0x1007), kGovernance = built_in(0x1008);
constexpr std::string_view kGrantMember = "grantCommitteeMember(address)", kGrantOperator = "grantOperator(address)";

// The committee has three governors, and two votes pass any proposal.
struct Fisco2Governance : CommitteeVotes {
  const Address user = vm::address(0x777);

  Fisco2Governance() {
    config.features.set(Feature::fisco2_rules);
    config.features.set(Feature::fisco2_rules_v2);
    govern({1, 1, 1});
    install(config, contracts);
  }

  std::int64_t request(const Address& from, const Address& contract, std::string_view signature, Arguments arguments) {
    caller = from;
    const vm::Outcome outcome = call(contract, signature, arguments);
    EXPECT_EQ(outcome.ending, vm::Ending::success) << signature << ": " << outcome.text;
    return static_cast<std::int64_t>(number(outcome));
  }
  // Expects that a stranger cannot make the change, nor one governor, however often it asks, but that two can.
  void pass_by_vote(const Address& contract, std::string_view signature, Arguments arguments) {
    EXPECT_LT(request(vm::address(0x999), contract, signature, arguments), -50000) << signature;
    EXPECT_EQ(request(governor(0), contract, signature, arguments), 0) << signature;
    EXPECT_EQ(request(governor(0), contract, signature, arguments), 0) << signature;
    EXPECT_EQ(request(governor(1), contract, signature, arguments), 1) << signature;
  }
  std::string read(std::string_view signature, Arguments arguments = {}) {
    const Bytes result = output(kGovernance, signature, arguments);
    return std::string(abi::Reader(result).text().value());
  }
};
INSTANTIATE_TEST_SUITE_P(Suites, Fisco2Governance, testing::Values(Suite::standard, Suite::sm));

TEST_P(Fisco2Governance, MembersAreGovernors) {
  EXPECT_EQ(request(governor(0), kGovernance, kGrantMember, {word(governor(2))}), -52000);
  EXPECT_EQ(request(governor(0), kGovernance, "revokeCommitteeMember(address)", {word(user)}), -52001);
  pass_by_vote(kGovernance, "revokeCommitteeMember(address)", {word(governor(2))});
  EXPECT_EQ(weight(2), 0U);
  pass_by_vote(kGovernance, kGrantMember, {word(user)});
  EXPECT_TRUE(read("listCommitteeMembers()").contains(to_hex0x(user) + R"(","enable_num":"101")"));
  pass_by_vote(kGovernance, "updateCommitteeMemberWeight(address,int256)", {word(user), U256(2)});
  EXPECT_EQ(output(kGovernance, "queryCommitteeMemberWeight(address)", {word(user)}), abi::encode({U256(1), U256(2)}));
}

TEST_P(Fisco2Governance, ARequestVotesOnlyForTheSameChange) {
  constexpr std::string_view kSetWeight = "updateCommitteeMemberWeight(address,int256)";
  EXPECT_EQ(read("queryVotesOfMember(address)", {word(governor(2))}), "null");
  EXPECT_EQ(request(governor(0), kGovernance, kSetWeight, {word(governor(2)), U256(9)}), 0);
  EXPECT_TRUE(read("queryVotesOfMember(address)", {word(governor(2))})
                  .ends_with(fmt::format(R"("voter":"{}","target":"9"}}]}})", to_hex0x(governor(0)))));
  caller = governor(1);
  EXPECT_TRUE(call(kGovernance, kSetWeight, {word(governor(2)), U256(2)}).text.contains("conflicting proposal 1"));
  EXPECT_EQ(weight(2), 1U);
  EXPECT_TRUE(vote(1, 1));
  EXPECT_EQ(weight(2), 9U);
}

TEST_P(Fisco2Governance, TheThresholdIsAtLeastTwoThirds) {
  EXPECT_EQ(code(kGovernance, "queryThreshold()", {}), 66);
  EXPECT_EQ(request(governor(0), kGovernance, "updateThreshold(int256)", {U256(50)}), -52003);
  EXPECT_EQ(request(governor(0), kGovernance, "updateThreshold(int256)", {U256(66)}), -52012);
  pass_by_vote(kGovernance, "updateThreshold(int256)", {U256(67)});
  EXPECT_EQ(code(kGovernance, "queryThreshold()", {}), 67);
  EXPECT_EQ(request(governor(0), kGovernance, kGrantMember, {word(user)}), 0);
  EXPECT_EQ(request(governor(1), kGovernance, kGrantMember, {word(user)}), 0);
  EXPECT_EQ(request(governor(2), kGovernance, kGrantMember, {word(user)}), 1);
}

TEST_P(Fisco2Governance, OneOfSeveralSignersCannotChangeWriters) {
  const auto add_writer = [&](const Address& from) {
    return request(from, built_in(0x1005), "insert(string,string)", {"t", to_hex0x(from)});
  };
  caller = governor(0);
  const std::array<abi::Value, 2> signers{word(user), word(vm::address(0x778))};
  ASSERT_EQ(number(call(built_in(0x10001), "setSigners(address[],uint32)", {abi::list(signers), U256(2)})), 1U);
  EXPECT_EQ(add_writer(user), -50000);
  EXPECT_EQ(add_writer(governor(1)), 1);
}

TEST_P(Fisco2Governance, OnlyOperatorsCreateTablesAndRegisterNames) {
  const auto results_of = [&](const Address& from, std::string_view name) {
    return std::pair(
        request(from, kFactory, kCreateTable, {name, "k", "a"}),
        request(from, built_in(0x1004), "insert(string,string,string,string)", {name, "1", to_hex0x(user), "[]"}));
  };
  const std::pair<std::int64_t, std::int64_t> done{0, 1}, denied{-50000, -50000};
  EXPECT_EQ(results_of(governor(0), "open"), done);
  pass_by_vote(kGovernance, kGrantOperator, {word(user)});
  EXPECT_EQ(request(governor(0), kGovernance, kGrantOperator, {word(user)}), -52006);
  EXPECT_EQ(read("listOperators()"), fmt::format(R"([{{"address":"{}","enable_num":"101"}}])", to_hex0x(user)));
  EXPECT_EQ(results_of(governor(0), "other"), denied);
  EXPECT_EQ(results_of(user, "own"), done);
  pass_by_vote(kGovernance, "revokeOperator(address)", {word(user)});
  EXPECT_EQ(read("listOperators()"), "[]");
  EXPECT_EQ(results_of(user, "late"), denied);
}

TEST_P(Fisco2Governance, AGovernorFreezesAnAccount) {
  EXPECT_EQ(request(user, kGovernance, "freezeAccount(address)", {word(user)}), -50000);
  EXPECT_EQ(request(governor(0), kGovernance, "unfreezeAccount(address)", {word(user)}), -52010);
  EXPECT_EQ(request(governor(0), kGovernance, "freezeAccount(address)", {word(user)}), 1);
  EXPECT_TRUE(read("getAccountStatus(address)", {word(user)}).contains("frozen"));
  caller = user;
  EXPECT_EQ(call(kGovernance, "queryThreshold()", {}).refusal, number_of(TransactionStatus::account_frozen));
  EXPECT_EQ(request(governor(1), kGovernance, "freezeAccount(address)", {word(user)}), 1);
  EXPECT_EQ(request(governor(2), kGovernance, "freezeAccount(address)", {word(user)}), -52011);
  EXPECT_EQ(request(governor(0), kGovernance, "unfreezeAccount(address)", {word(user)}), 0);
  EXPECT_EQ(request(governor(1), kGovernance, "unfreezeAccount(address)", {word(user)}), 1);
  EXPECT_EQ(read("getAccountStatus(address)", {word(user)}), "The account is available.");
}

TEST_P(Fisco2Governance, TheManagerThatTheCommitteeAppointsFreezesAContract) {
  const Address contract = vm::address(0x7001);
  put(contract, vm::Assembly().op({vm::STOP}));
  govern({1, 1, 1});
  install(config, contracts);
  EXPECT_EQ(request(user, kLifeCycle, "freeze(address)", {word(user)}), -51904);
  EXPECT_EQ(request(governor(0), kLifeCycle, "freeze(address)", {word(contract)}), -51905);
  pass_by_vote(kLifeCycle, "grantManager(address,address)", {word(contract), word(user)});
  EXPECT_EQ(output(kLifeCycle, "listManager(address)", {word(contract)}),
            abi::encode({U256(), address_list({&user, 1})}));
  EXPECT_EQ(request(user, kLifeCycle, "freeze(address)", {word(contract)}), 1);
  EXPECT_EQ(call(contract, "any()", {}).refusal, number_of(TransactionStatus::contract_frozen));
  EXPECT_EQ(request(user, kLifeCycle, "unfreeze(address)", {word(contract)}), 1);
  EXPECT_EQ(call(contract, "any()", {}).ending, vm::Ending::success);
  pass_by_vote(kLifeCycle, "revokeManager(address,address)", {word(contract), word(user)});
  EXPECT_EQ(request(user, kLifeCycle, "freeze(address)", {word(contract)}), -51905);
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
