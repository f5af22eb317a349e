// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <map>

#include "base/prng.hpp"
#include "computing/precompiled/governance/committee_fixture.hpp"
#include "computing/precompiled/governance/committee_record.hpp"
#include "protocol/ports/accepted_risks.hpp"

namespace hanse::precompiled {
namespace {

using enum ProposalStatus;

TEST_P(CommitteeVotes, RotationBeginsWithoutTheTermWeightsOfOneGovernor) {
  config.settings = {{"allow_rpbft", "1"}};
  config.sealers[3].term_weight = 1'000;
  govern({1});
  ASSERT_EQ(propose(0, kSetValue, {"feature_rpbft", "1", U256(kBlocks)}), 1u) << refusal;
  call(built_in(0x1003), "setTermWeight(string,uint256)", {node(1), U256(1'000)});
  const GroupConfig rotating = next();
  ASSERT_TRUE(rotating.rotation);
  for (const Sealer& sealer : rotating.sealers) EXPECT_EQ(sealer.term_weight, 0u);
}

TEST_P(CommitteeVotes, RotationDoesNotBeginWithSeatsThatASmallerMajorityChose) {
  config.settings = {{"allow_rpbft", "1"}, {"feature_rpbft_epoch_sealer_num", "1"}};
  govern({1});
  EXPECT_EQ(propose(0, kSetValue, {"feature_rpbft", "1", U256(kBlocks)}), 0u);
  EXPECT_TRUE(refusal.contains("was set earlier")) << refusal;
}

TEST_P(CommitteeVotes, MoreThanHalfOfAllWeightChangesASetting) {
  const std::uint64_t id = propose(0, kSetValue, {"TX_count_limit", "2000", U256(kBlocks)});
  ASSERT_EQ(id, 1u) << refusal;
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(status(id), open) << "half is not more than half";
  EXPECT_TRUE(vote(2, id));
  EXPECT_EQ(status(id), passed);
  EXPECT_EQ(next().tx_count_limit, 2000u);
  ASSERT_EQ(journal->logs().size(), 1u);
  const LogEntry& log = journal->logs().front();
  EXPECT_EQ(log.address, kCommitteeManager);
  EXPECT_EQ(to_hex(log.topics.at(0)), suite == Suite::standard
                                          ? "7251e13f6f51fdfe60094817f80310366d2e1148fe8a46cb475b582d35bfdea8"
                                          : "406818d541a0d6840b3ed377d6be620edc0ffdb3912d08690fca6715d1451222");
  EXPECT_EQ(log.data, to_bytes(U256().to_be()));
  EXPECT_FALSE(vote(3, id)) << "it is late";
}

TEST_P(CommitteeVotes, TwoThirdsOfAllWeightChangeMembersAndTheCommittee) {
  govern({1, 1, 1});
  const std::uint64_t node_id = propose(0, kSetNode, {node(5), U256(1), U256(1), U256(kBlocks)});
  ASSERT_NE(node_id, 0u) << refusal;
  EXPECT_TRUE(vote(1, node_id)) << refusal;
  EXPECT_EQ(status(node_id), passed);
  EXPECT_EQ(next().sealers.size(), 5u);
  govern({3, 2, 2});
  const std::uint64_t id = propose(1, kUpdateGovernor, {word(governor(0)), U256(), U256(kBlocks)});
  EXPECT_TRUE(vote(2, id));
  EXPECT_EQ(status(id), open) << "4 of 7 are more than half, not two thirds";
  EXPECT_TRUE(vote(0, id, false));
  EXPECT_EQ(status(id), rejected);
  EXPECT_EQ(weight(0), 3u);
}

TEST_P(CommitteeVotes, ASoleGovernorDecidesAtOnce) {
  govern({1});
  EXPECT_EQ(propose(0, kSetRates, {U256(60), U256(70), U256()}), 1u) << refusal;
  EXPECT_EQ(status(1), passed);
  EXPECT_EQ(ask_number(kCommittee, "_winRate()", {}), 70u);
  EXPECT_EQ(propose(0, kUpdateGovernor, {word(governor(0)), U256(), U256(kBlocks)}), 0u);
  EXPECT_NE(refusal.find("the last governor"), std::string::npos) << refusal;
  EXPECT_NE(propose(0, kUpdateGovernor, {word(governor(1)), U256(5), U256(kBlocks)}), 0u) << refusal;
  EXPECT_EQ(weight(1), 5u);
}

// Who votes no cannot make others' votes weigh more, and a decision falls as soon as no vote can change it.
TEST_P(CommitteeVotes, MissingVotesAreNotYes) {
  const std::uint64_t id = propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  EXPECT_TRUE(vote(1, id, false));
  EXPECT_EQ(status(id), open);
  EXPECT_TRUE(vote(2, id, false));
  EXPECT_EQ(status(id), rejected);
  EXPECT_EQ(next().tx_count_limit, config.tx_count_limit);
}

TEST_P(CommitteeVotes, StrictRatesCannotLockTheCommitteeOut) {
  govern({1, 1, 1});
  std::uint64_t id = propose(0, kSetRates, {U256(100), U256(100), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id)) << refusal;
  id = propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(status(id), open);
  id = propose(0, kSetRates, {U256(51), U256(51), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(status(id), passed);
  EXPECT_EQ(ask_number(kProposalManager, "refreshProposalStatus(uint256)", {U256(id - 1)}), 2u);
  EXPECT_EQ(next().tx_count_limit, 2000u) << "what others had decided is settled by the new rates";
  EXPECT_EQ(propose(0, kSetRates, {U256(0), U256(0), U256(kBlocks)}), 0u);
  EXPECT_NE(refusal.find("between 51 and 100"), std::string::npos) << refusal;
}

TEST_P(CommitteeVotes, StrangersChangeNothing) {
  EXPECT_EQ(propose(9, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)}), 0u);
  EXPECT_NE(refusal.find("not a governor"), std::string::npos) << refusal;
  const std::uint64_t id = propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  EXPECT_FALSE(vote(9, id));
  EXPECT_FALSE(vote(0, id)) << "it has voted by proposing";
  caller = governor(1);
  EXPECT_EQ(call(kCommitteeManager, kRevoke, {U256(id)}).ending, vm::Ending::reverted);
  EXPECT_EQ(code(built_in(0x1000), "setValueByKey(string,string)", {"tx_count_limit", "2000"}), -50000);
  EXPECT_EQ(code(built_in(0x1003), "remove(string)", {node(1)}), -50000);
  EXPECT_EQ(code(built_in(0x1003), "addObserver(string)", {node(1)}), -50000);
  EXPECT_EQ(code(built_in(0x1003), "setTermWeight(string,uint256)", {node(1), U256(3)}), -50000);
  EXPECT_EQ(code(kCommitteeManager, "isGovernor(address)", {word(sender)}), 0);
  EXPECT_NE(ContractFixture::refusal(kCommittee, "setWeight(address,uint32)", {word(sender), U256(1)}), "");
  EXPECT_NE(ContractFixture::refusal(built_in(0x1010), "makeShard(string)", {"one"}).find("only a governor"),
            std::string::npos);
  EXPECT_EQ(next(), config);
}

// On FISCO BCOS votes of accounts that left count again once they return, and late votes pass what has expired.
TEST_P(CommitteeVotes, VotesOfThoseWhoLeftAndLateVotesCountForNothing) {
  const std::uint64_t setting = propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  EXPECT_TRUE(vote(1, setting));
  const std::uint64_t removal = propose(0, kUpdateGovernor, {word(governor(1)), U256(), U256(kBlocks)});
  EXPECT_TRUE(vote(2, removal) && vote(3, removal)) << refusal;
  EXPECT_EQ(weight(1), 0u);
  EXPECT_FALSE(vote(1, setting));
  const std::uint64_t back = propose(0, kUpdateGovernor, {word(governor(1)), U256(1), U256(kBlocks)});
  EXPECT_TRUE(vote(2, back)) << refusal;
  EXPECT_EQ(weight(1), 1u);
  EXPECT_TRUE(vote(2, setting));
  EXPECT_EQ(status(setting), open) << "the old vote has not come back";
  block.number += static_cast<BlockNumber>(kBlocks) + 1;
  EXPECT_EQ(status(setting), expired);
  EXPECT_FALSE(vote(3, setting));
  EXPECT_NE(refusal.find("expired after block"), std::string::npos) << refusal;
  EXPECT_EQ(next().tx_count_limit, config.tx_count_limit);
}

TEST_P(CommitteeVotes, ATimedProposalExpiresByBlockTimeAlone) {
  const auto propose_for = [&](std::uint64_t seconds) {
    const ProposedChange change{.type = ProposalType::setting, .name = "tx_count_limit", .value = "2000"};
    return propose(0, "createTimedProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)",
                   {abi::list(std::vector<abi::Value>{abi::Tail{abi::encode(members_of(change))}}), U256(seconds)});
  };
  block.time_s = 1'800'000'000;
  for (const std::uint64_t seconds : {std::uint64_t{0}, std::uint64_t{kVotingSecondsMax + 1}, ~std::uint64_t{0}})
    EXPECT_EQ(propose_for(seconds), 0u) << seconds;
  const std::uint64_t id = propose_for(60);
  ASSERT_EQ(id, 1u) << refusal;
  EXPECT_EQ(ask_number(kProposalManager, "getProposalExpiry(uint256)", {U256(id)}), 1'800'000'060u);
  block.number += 2 * kVotingBlocksMax;
  block.time_s += 60;
  EXPECT_TRUE(vote(1, id)) << refusal;
  EXPECT_EQ(propose_for(60), 0u);
  EXPECT_EQ(refusal, "conflicting proposal 1 is open until 2027-01-15T08:01:00Z; vote on it or withdraw it first");
  block.time_s += 1;
  EXPECT_EQ(status(id), expired);
  EXPECT_FALSE(vote(2, id));
  EXPECT_EQ(refusal, "proposal 1 expired at 2027-01-15T08:01:00Z");
  EXPECT_EQ(propose_for(60), 2u) << refusal;
}

// Older releases run such a group too.
TEST_P(CommitteeVotes, WithoutTheFeatureTheTimedFunctionsAreUnknown) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::timed_governance));
  for (const auto& [contract, signature] :
       {std::pair(kCommitteeManager,
                  "createTimedProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)"),
        std::pair(kProposalManager, "getProposalExpiry(uint256)")}) {
    const vm::Outcome here = call(contract, signature, {U256(1)}), there = call(contract, "unknown()", {U256(1)});
    EXPECT_NE(here.ending, vm::Ending::success);
    EXPECT_EQ(here.output, there.output);
    EXPECT_EQ(here.gas_used, there.gas_used);
  }
}

TEST_P(CommitteeVotes, ThoseWhoLeaveTakeTheirProposalsAlong) {
  const std::uint64_t id = propose(1, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  const std::uint64_t removal = propose(0, kUpdateGovernor, {word(governor(1)), U256(), U256(kBlocks)});
  EXPECT_TRUE(vote(2, removal) && vote(3, removal));
  EXPECT_EQ(status(id), withdrawn);
  EXPECT_NE(propose(0, kSetValue, {"tx_count_limit", "3000", U256(kBlocks)}), 0u) << refusal;
}

TEST_P(CommitteeVotes, OneProposalIsOpenForEachThing) {
  EXPECT_EQ(propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)}), 1u);
  EXPECT_EQ(propose(1, kSetValue, {"TX_COUNT_LIMIT", "3000", U256(kBlocks)}), 0u);
  EXPECT_NE(refusal.find("conflicting proposal 1"), std::string::npos) << refusal;
  EXPECT_EQ(propose(1, kSetValue, {"tx_gas_limit", "200000", U256(kBlocks)}), 2u) << "another setting";
  EXPECT_EQ(propose(0, kRemoveNode, {node(1), U256(kBlocks)}), 3u);
  EXPECT_EQ(propose(0, kRemoveNode, {node(2), U256(kBlocks)}), 4u) << "another node";
  caller = governor(0);
  EXPECT_EQ(call(kCommitteeManager, kRevoke, {U256(1)}).ending, vm::Ending::success);
  EXPECT_EQ(status(1), withdrawn);
  EXPECT_EQ(propose(1, kSetValue, {"tx_count_limit", "3000", U256(kBlocks)}), 5u);
  EXPECT_EQ(ask_number(kProposalManager, "getIdByTypeAndResourceId(uint8,address)", {U256(41), U256(0x1000)}), 5u);
  EXPECT_EQ(propose(1, kSetValue, {"web3_chain_id", "3", U256(~0ull)}), 0u) << "it would be open for ever";
}

TEST_P(CommitteeVotes, AnUnconfirmedFlagThatTheLastReleaseLacksIsAnUnknownKey) {
  for (const NamedFeature& one : std::span(kFeatures).subspan(std::to_underlying(Feature::payment_ids))) {
    if (one.feature == Feature::fisco2_addresses) continue;  // Only a genesis can set it.
    if (one.feature == Feature::fisco2_rules_v2) {
      config.chain_id = config.group_id = "1";
      for (const Feature base : {Feature::native_rules, Feature::fisco2_rules}) config.features.set(base);
    }
    config.features.bits &= ~(1ULL << std::to_underlying(one.feature));
    govern({1, 1, 1});
    const std::string key = "feature_" + std::string(one.name);
    EXPECT_EQ(propose(0, kSetValue, {key, "1", U256(kBlocks)}), 0U);
    EXPECT_EQ(refusal, "unsupported key " + key);

    Bytes input = call_of(suite, kSetValue, {key, "1", U256(kBlocks)});
    append_accepted_risks(input, {Risk::irreversible});
    vm::Message message{
        .keep_nonce = true, .from = caller, .to = kCommitteeManager, .gas_limit = 100'000'000, .input = input};
    const std::uint64_t id = number(start(message).value());
    EXPECT_TRUE(vote(1, id)) << refusal;
    EXPECT_TRUE(next().features.has(one.feature)) << key;
    config.features.set(one.feature);
  }
}

TEST_P(CommitteeVotes, WhatCannotBeDoneIsRefusedWhenItIsProposed) {
  const auto refused = [&](std::string_view signature, Arguments arguments) {
    return propose(0, signature, arguments) == 0 ? refusal : "taken";
  };
  EXPECT_EQ(refused(kSetValue, {"no_such_key", "1", U256(kBlocks)}), "unsupported key no_such_key");
  EXPECT_NE(refused(kSetValue, {"tx_gas_limit", "1", U256(kBlocks)}), "taken");
  EXPECT_NE(refused(kSetValue, {"auth_check_status", "0", U256(kBlocks)}), "taken");
  EXPECT_NE(refused(kRemoveNode, {node(9), U256(kBlocks)}).find("-51103"), std::string::npos);
  EXPECT_NE(refused(kRemoveNode, {"x", U256(kBlocks)}).find("-51100"), std::string::npos);
  EXPECT_NE(refused(kSetNode, {node(9), U256(1), U256(1), U256(kBlocks)}).find("-51104"), std::string::npos);
  EXPECT_NE(refused(kSetNode, {node(1), U256(), U256(), U256(kBlocks)}).find("-51102"), std::string::npos);
  EXPECT_NE(refused(kSetNode, {node(5), U256(1000), U256(1), U256(kBlocks)}).find("would stall"), std::string::npos);
  EXPECT_NE(refused(kSetNode, {node(1), U256(4), U256(), U256(kBlocks)}).find("4 of 7"), std::string::npos);
  EXPECT_NE(refused(kUpdateGovernor, {word(governor(9)), U256(), U256(kBlocks)}), "taken") << "it is none";
  EXPECT_NE(refused(kUpdateGovernor, {word(governor(9)), U256(1ull << 32), U256(kBlocks)}), "taken") << "too heavy";
  EXPECT_NE(refused("createUpgradeVoteComputerProposal(address,uint256)", {word(governor(9)), U256(kBlocks)}), "taken");
  config.sealers.resize(1);
  EXPECT_NE(refused(kRemoveNode, {node(1), U256(kBlocks)}).find("no sealers left"), std::string::npos);
}

TEST_P(CommitteeVotes, AProposalThatBecameImpossibleIsNotCarriedOut) {
  config.sealers.resize(2);
  const std::uint64_t first = propose(0, kRemoveNode, {node(1), U256(kBlocks)}),
                      second = propose(0, kRemoveNode, {node(2), U256(kBlocks)});
  EXPECT_TRUE(vote(1, first) && vote(2, first)) << refusal;
  EXPECT_TRUE(vote(1, second));
  EXPECT_FALSE(vote(2, second));
  EXPECT_NE(refusal.find("no sealers left"), std::string::npos) << refusal;
  EXPECT_EQ(status(second), open);
  EXPECT_EQ(next().sealers.size(), 1u);
}

TEST_P(CommitteeVotes, ClientsReadProposalsAsFromFiscoBcos) {
  EXPECT_EQ(ask_number(kProposalManager, "_proposalCount()", {}), 0u);
  EXPECT_EQ(call(kProposalManager, "getProposalInfoList(uint256,uint256)", {U256(1), U256(9)}).ending,
            vm::Ending::reverted);
  propose(0, kSetValue, {"tx_count_limit", "2000", U256(7)});
  vote(1, 1, false);
  const Bytes info = call(kProposalManager, "getProposalInfo(uint256)", {U256(1)}).output;
  abi::Reader fields(info);
  for (const U256& expected : {U256(0x1000), word(governor(0)), U256(41), U256(107), U256(1)})
    EXPECT_EQ(fields.number().value(), expected);
  for (const std::uint16_t voter : {0, 1}) {
    auto voters = fields.list().value();
    ASSERT_EQ(voters.size, 1u);
    EXPECT_EQ(voters.items.number().value(), word(governor(voter)));
  }
  const Bytes all = call(kProposalManager, "getProposalInfoList(uint256,uint256)", {U256(), U256(9)}).output;
  auto list = abi::Reader(all).list().value();
  ASSERT_EQ(list.size, 1u);
  EXPECT_EQ(list.items.tuple().value().number().value(), U256(0x1000));
  EXPECT_EQ(call(kProposalManager, "getProposalInfo(uint256)", {U256(2)}).output,
            abi::encode({U256(), U256(), U256(), U256(), U256(), abi::list({}), abi::list({})}));
  const Bytes committee = call(kCommittee, "getCommitteeInfo()", {}).output;
  abi::Reader rates(committee);
  EXPECT_EQ(rates.number().value(), U256(51));
  EXPECT_EQ(rates.number().value(), U256(51));
  EXPECT_EQ(rates.list().value().size, 4u);
  EXPECT_EQ(rates.list().value().size, 4u);
}

// A vote computer for this committee, which lets pass what more than `count` governors agree to.
vm::Assembly computer_of(Suite suite, std::uint64_t count) {
  const Bytes mul{0x02}, gt{0x11}, shr{0x1c};
  constexpr std::uint64_t kAgreeing = 4 + 2 * 32;  // where a call says how many agree
  vm::Assembly code;
  code.push(0).op({vm::CALLDATALOAD}).push(224).raw(shr);
  code.push(BytesView(selector(suite, "_committee()"))).op({vm::EQ, vm::DUP1}).push(BytesView(kCommittee)).raw(mul);
  code.op({vm::SWAP1, vm::ISZERO}).push(count).push(kAgreeing).op({vm::CALLDATALOAD}).raw(gt);
  code.push(1).op({vm::ADD}).raw(mul);
  return code.op({vm::ADD}).return_top();
}

TEST_P(CommitteeVotes, AVoteComputerMayAskForMoreThanHalfAndNotForLess) {
  constexpr std::string_view kUpgrade = "createUpgradeVoteComputerProposal(address,uint256)";
  const Address strict = vm::address(0x7777), lax = vm::address(0x7778), deaf = vm::address(0x7779);
  put(strict, computer_of(suite, 3));
  put(lax, computer_of(suite, 0));
  put(deaf, computer_of(suite, 4));
  govern({1, 1, 1, 1});
  EXPECT_EQ(propose(0, kUpgrade, {word(deaf), U256(kBlocks)}), 0u);
  EXPECT_NE(refusal.find("must pass a proposal"), std::string::npos) << refusal;
  std::uint64_t id = propose(0, kUpgrade, {word(strict), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id) && vote(2, id)) << refusal;
  EXPECT_EQ(ask_number(kProposalManager, "_voteComputer()", {}), word(strict).limbs[0]);
  id = propose(0, kSetValue, {"tx_count_limit", "2000", U256(kBlocks)});
  EXPECT_TRUE(vote(1, id) && vote(2, id)) << refusal;
  EXPECT_EQ(status(id), open);
  EXPECT_TRUE(vote(3, id)) << refusal;
  EXPECT_EQ(status(id), passed);
  id = propose(0, kUpgrade, {word(lax), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id) && vote(2, id)) << "a vote computer has no say about itself: " << refusal;
  id = propose(0, kSetValue, {"tx_count_limit", "3000", U256(kBlocks)});
  EXPECT_TRUE(vote(1, id));
  EXPECT_EQ(status(id), open);
  id = propose(0, kUpgrade, {word(kCommittee), U256(kBlocks)});
  EXPECT_TRUE(vote(1, id) && vote(2, id)) << refusal;
  EXPECT_EQ(ask_number(kProposalManager, "_voteComputer()", {}), word(kCommittee).limbs[0]);
}

// What happens to a committee, beside a plain account of it: the votes of those who sit on it, each once.
struct Votes {
  std::uint16_t proposer;
  std::map<std::uint16_t, bool> cast;
  ProposalStatus status = open;
};
struct Model {
  std::map<std::uint16_t, std::uint32_t> weights;
  std::map<std::uint64_t, Votes> proposals;

  void count(Votes& votes) const {
    std::uint64_t yes = 0, no = 0, all = 0;
    for (const auto& [governor, weight] : weights) all += weight;
    for (const auto& [governor, agrees] : votes.cast) (agrees ? yes : no) += weights.at(governor);
    if (2 * yes > all) votes.status = passed;
    else if (2 * (all - no) <= all) votes.status = rejected;
  }
  void remove(std::uint16_t governor) {
    weights.erase(governor);
    for (auto& [id, votes] : proposals) {
      votes.cast.erase(governor);
      if (votes.status == open && votes.proposer == governor) votes.status = withdrawn;
    }
  }
};

TEST_P(CommitteeVotes, VotesCastTwiceLateByStrangersOrAfterLeavingChangeNothing) {
  constexpr std::uint16_t kAccounts = 7;
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Prng random(seed);
    govern({2, 1, 1, 3});
    Model model{.weights = {{0, 2}, {1, 1}, {2, 1}, {3, 3}}};
    for (int step = 0; step < 60; ++step) {
      const auto who = static_cast<std::uint16_t>(random.below(kAccounts));
      if (random.chance(1, 4)) {
        const std::string value = std::to_string(1000 + step);
        constexpr std::string_view kKeys[] = {"tx_count_limit", "web3_chain_id", "consensus_leader_period"};
        const std::uint64_t id =
            propose(who, kSetValue, {kKeys[random.below(3)], std::string_view(value), U256(kBlocks)});
        ASSERT_TRUE(id == 0 || model.weights.contains(who)) << seed;
        if (id != 0) model.count(model.proposals[id] = {who, {{who, true}}});
      } else if (random.chance(1, 8)) {  // the whole committee sends an account away, or lets it in
        const bool leaves = model.weights.contains(who);
        if (leaves && model.weights.size() == 1) continue;
        const auto others = model.weights;
        const std::uint64_t id =
            propose(others.begin()->first, kUpdateGovernor, {word(governor(who)), U256(!leaves), U256(kBlocks)});
        ASSERT_NE(id, 0u) << seed << ": " << refusal;
        for (const auto& [governor, weight] : others) vote(governor, id);
        ASSERT_EQ(status(id), passed) << seed;
        leaves ? model.remove(who) : void(model.weights[who] = 1);
      } else if (!model.proposals.empty()) {
        auto chosen = model.proposals.begin();
        std::advance(chosen, static_cast<std::ptrdiff_t>(random.below(model.proposals.size())));
        auto& [id, votes] = *chosen;
        const bool agrees = random.chance(2, 3),
                   may = votes.status == open && model.weights.contains(who) && !votes.cast.contains(who);
        ASSERT_EQ(vote(who, id, agrees), may) << seed << ", step " << step << ": " << refusal;
        if (may) {
          votes.cast[who] = agrees;
          model.count(votes);
        }
      }
      for (const auto& [id, votes] : model.proposals) ASSERT_EQ(status(id), votes.status) << seed << ", step " << step;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Suites, CommitteeVotes, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
