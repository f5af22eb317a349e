// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/sealers_act.hpp"

#include <fstream>

#include "base/encoding/percent_coding.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "protocol/settings.hpp"
#include "testing/source_dir.hpp"

namespace hanse::precompiled {
namespace {

constexpr Address kContractAuth = built_in(0x1005);
constexpr std::string_view kCarryOut = "carryOutAct(string,bytes[])", kCheck = "checkAct(string,bytes[])";

Address governor(std::uint16_t number) { return vm::address(0xe00 + number); }

// Four sealers of weight 1 in a group without a committee; blocks follow one another as the executor makes them.
struct SealersActs : ContractFixture {
  std::vector<KeyPair> keys;

  SealersActs() {
    for (std::uint8_t i = 1; i <= 4; ++i) {
      keys.push_back(*KeyPair::from_secret(suite, SecretKey{{i}}));
      config.sealers.push_back({keys.back().public_key, 1});
    }
    begin_block();
  }
  void begin_block() {
    contracts = precompiled::contracts(config);
    begin();
    journal->end_transaction(true);
    end_suspensions(config, {block.number, block.time_s}, *journal);
    journal->begin_transaction();
  }
  void next_block() {
    journal->end_transaction(true);
    const auto diff = journal->diff();
    ASSERT_TRUE(diff);
    state.apply(*diff);
    if (auto next = next_config(config, *diff)) config = std::move(*next);
    ++block.number;
    begin_block();
  }

  SealersAct fresh_act(std::uint64_t number) const {
    return {config.chain_id, config.group_id, number, block.number + 10, {}, {}, 0};
  }
  SealersAct committee(std::initializer_list<std::uint16_t> governors, std::uint64_t number = 1) const {
    SealersAct fresh = fresh_act(number);
    for (const std::uint16_t one : governors) fresh.governors.push_back({governor(one), 1});
    return fresh;
  }
  SealersAct suspension(std::size_t of, std::uint64_t number, BlockNumber blocks = 3) const {
    SealersAct fresh = fresh_act(number);
    fresh.node = keys[of].public_key;
    fresh.blocks = blocks;
    return fresh;
  }
  Bytes input(std::string_view signature, const SealersAct& act, std::initializer_list<std::size_t> signers) const {
    return input(signature, act.to_text(), signatures(act, signers));
  }
  Bytes input(std::string_view signature, std::string_view text, const std::vector<Bytes>& signatures) const {
    std::vector<abi::Value> items;
    items.reserve(signatures.size());
    for (const Bytes& one : signatures) items.emplace_back(as_text(one));
    return call_of(suite, signature, {text, abi::list(items)});
  }
  std::vector<Bytes> signatures(const SealersAct& act, std::initializer_list<std::size_t> signers) const {
    std::vector<Bytes> all;
    for (const std::size_t one : signers) all.push_back(sign(keys[one], digest_of(suite, act)));
    return all;
  }

  vm::Outcome send(const Bytes& input, std::uint64_t gas = 100'000'000, std::uint64_t value = 0) {
    vm::Message call = message(kContractAuth, input, value);
    call.gas_limit = gas;
    return start(call).value_or(vm::Outcome{});
  }
  // As eth_call does. Why it is refused; empty: it is not.
  std::string asked(const Bytes& input) {
    vm::Message call = message(kContractAuth, input);
    call.is_question = true;
    const vm::Outcome outcome = start(call).value_or(vm::Outcome{});
    return outcome.ending == vm::Ending::success ? "" : why(outcome);
  }
  bool carry_out(const SealersAct& act, std::initializer_list<std::size_t> signers) {
    const vm::Outcome outcome = send(input(kCarryOut, act, signers));
    refusal = why(outcome);
    return outcome.ending == vm::Ending::success;
  }

  // What a node of a release does that has no such functions: no function has the selector's bytes in another order.
  void expect_unknown(const Bytes& input, std::uint64_t gas = 100'000'000, std::uint64_t value = 0) {
    Bytes unknown = input;
    std::reverse(unknown.begin(), unknown.begin() + 4);
    const vm::Outcome here = send(input, gas, value), there = send(unknown, gas, value);
    EXPECT_EQ(here.ending, there.ending) << why(here);
    EXPECT_EQ(here.output, there.output) << why(here);
    EXPECT_EQ(here.gas_used, there.gas_used);
    EXPECT_NE(here.ending, vm::Ending::success);
  }

  std::string refusal;
};

TEST_P(SealersActs, AQuorumFoundsACommittee) {
  ASSERT_TRUE(carry_out(committee({0, 1, 2}), {0, 3, 1})) << refusal;
  EXPECT_FALSE(is_governed(config)) << "it holds from the next block on";
  next_block();
  EXPECT_TRUE(is_governed(config));
  EXPECT_EQ(config.epoch, 1u);
  EXPECT_EQ(setting_of(config, "auth_check_status")->value, "1");
  EXPECT_EQ(code(kCommittee, "getWeight(address)", {U256::from_be(governor(2))}), 1);
  EXPECT_EQ(code(built_in(0x1003), "remove(string)", {to_hex(keys[0].public_key)}), -50000);
  EXPECT_EQ(ContractFixture::refusal(kContractAuth, "initAuth(string)", {"0x01"}), "Committee contract already exist.");
}

// Somebody may have told the clients of an open group that nobody governs it, which stands among its settings.
TEST_P(SealersActs, ClientsAreToldOfTheCommittee) {
  EXPECT_EQ(code(built_in(0x1000), "setValueByKey(string,string)", {"auth_check_status", "0"}), 0);
  next_block();
  ASSERT_TRUE(carry_out(committee({0}), {0, 1, 2})) << refusal;
  next_block();
  EXPECT_EQ(setting_of(config, "auth_check_status")->value, "1");
}

// Nodes of a release may serve the same group: until a quorum has signed, results must be theirs.
TEST_P(SealersActs, WhatNoQuorumSignedMeetsNoFunction) {
  const SealersAct good = committee({0, 1});
  expect_unknown(input(kCarryOut, good, {}));
  expect_unknown(input(kCarryOut, good, {0, 1}));
  expect_unknown(input(kCarryOut, good, {0, 1, 1}));
  expect_unknown(input(kCarryOut, committee({0, 2}).to_text(), signatures(good, {0, 1, 2})));
  expect_unknown(input(kCarryOut, good.to_text() + "\n", signatures(good, {0, 1, 2})));
  expect_unknown(input(kCarryOut, good, {0, 1, 2}), 100'000'000, 1);
  SealersAct other = good;
  other.group_id = "another";
  expect_unknown(input(kCarryOut, other, {0, 1, 2}));
  expect_unknown(input(kCarryOut, good.to_text(), signatures(other, {0, 1, 2})));
  other = good;
  other.last_block = block.number - 1;
  expect_unknown(input(kCarryOut, other, {0, 1, 2}));
  expect_unknown(input(kCarryOut, committee({0, 1}, 2), {0, 1, 2}));
  keys[2] = *KeyPair::from_secret(suite, SecretKey{{9}});
  expect_unknown(input(kCarryOut, good, {0, 1, 2}));
  for (const std::string_view question : {kCheck, std::string_view("actCount()"), std::string_view("getAct(uint256)")})
    expect_unknown(input(question, good, {0, 1}));
  EXPECT_EQ(code(built_in(0x1000), "setValueByKey(string,string)", {"tx_count_limit", "7"}), 0) << "the group is open";
}

TEST_P(SealersActs, NeitherDoesOneWithTooLittleGas) {
  const Bytes bad = input(kCarryOut, committee({0, 1}), {0, 1}), good = input(kCarryOut, committee({0, 1}), {0, 1, 2});
  for (std::uint64_t gas = 21'000; gas < 60'000; gas += 300) expect_unknown(bad, gas);
  EXPECT_NE(send(good, 45'000).ending, vm::Ending::success);
}

// Each attempt of a contract would cost the nodes a check, and next to no data.
TEST_P(SealersActs, AContractCarriesOutNothing) {
  const Address proxy = proxy_of(kContractAuth, vm::CALL);
  const Bytes good = input(kCarryOut, committee({0, 1}), {0, 1, 2});
  const vm::Outcome outcome = start(message(proxy, good)).value_or(vm::Outcome{});
  EXPECT_EQ(outcome.ending, vm::Ending::reverted);
  EXPECT_EQ(why(outcome), "the contract has no such function");
}

TEST_P(SealersActs, WhoeverAsksIsToldWhatIsWrong) {
  const SealersAct good = committee({0, 1});
  EXPECT_EQ(asked(input(kCheck, good, {0})), "");
  EXPECT_EQ(asked(input(kCarryOut, good, {0, 1})), "not enough signatures: their total weight is 2, but 3 is required");
  EXPECT_NE(asked(input(kCheck, good, {1, 1})).find("has signed twice"), std::string::npos);
  EXPECT_NE(asked(input(kCheck, committee({1, 1}), {})).find("listed twice"), std::string::npos);
  EXPECT_NE(asked(input(kCheck, suspension(0, 1), {})).find("create a committee first"), std::string::npos);
  SealersAct late = good;
  late.last_block = block.number + kActBlocksMax + 1;
  EXPECT_NE(asked(input(kCheck, late, {})).find("blocks ahead"), std::string::npos);
  EXPECT_EQ(asked(call_of(suite, "initAuth(string)", {"0x01"}))
                .find("permissions require a committee, and this group has none"),
            0u);
  EXPECT_NE(asked(call_of(suite, "initAuth(string)", {"0x01"})).find("hanse committee new"), std::string::npos);
}

TEST_P(SealersActs, AnActHoldsOnce) {
  const SealersAct first = committee({0, 1});
  ASSERT_TRUE(carry_out(first, {0, 1, 2})) << refusal;
  EXPECT_FALSE(carry_out(first, {0, 1, 2}));
  next_block();
  EXPECT_FALSE(carry_out(first, {0, 1, 2}));
  EXPECT_EQ(refusal, "the act has number 1, but the group expects number 2; create a new act") << "all nodes know acts";
  EXPECT_EQ(code(kContractAuth, "actCount()", {}), 1);
  const Bytes answer = output(kContractAuth, "getAct(uint256)", {U256(1)});
  EXPECT_EQ(abi::Reader(answer).text().value(), first.to_text());
}

struct GovernedSealers : SealersActs {
  GovernedSealers() {
    EXPECT_TRUE(carry_out(committee({0, 1, 2}), {0, 1, 2})) << refusal;
    next_block();
  }
  // Of a governor; the number that it answers, 0 where it is refused.
  std::uint64_t govern(std::uint16_t by, std::string_view signature, Arguments arguments) {
    const Bytes input = call_of(suite, signature, arguments);
    vm::Message call{.keep_nonce = true, .from = governor(by), .to = kCommitteeManager, .gas_limit = 100'000'000};
    call.input = input;
    const vm::Outcome outcome = start(call).value_or(vm::Outcome{});
    refusal = outcome.ending == vm::Ending::success ? "" : why(outcome);
    return outcome.output.size() == 32 ? U256::from_be(outcome.output).limbs[0] : 0;
  }
  std::uint64_t status(std::uint64_t proposal) {
    return static_cast<std::uint64_t>(code(kProposalManager, "getProposalStatus(uint256)", {U256(proposal)}));
  }
  bool seals(std::size_t node) const { return is_sealer(config, keys[node].public_key); }
  std::string id(std::size_t node) const { return to_hex(keys[node].public_key); }
};

TEST_P(GovernedSealers, ACommitteeThatLostItsKeysGetsANewOne) {
  const std::uint64_t open = govern(0, "createRmNodeProposal(string,uint256)", {id(3), U256(1000)});
  ASSERT_NE(open, 0u) << refusal;
  ASSERT_TRUE(carry_out(committee({2, 5}, 2), {1, 2, 3})) << refusal;
  EXPECT_EQ(code(kCommittee, "getWeight(address)", {U256::from_be(governor(0))}), 0);
  EXPECT_EQ(code(kCommittee, "getWeight(address)", {U256::from_be(governor(5))}), 1);
  EXPECT_EQ(status(open), 4u) << "it went with who proposed it";
  next_block();
  EXPECT_EQ(config.epoch, 1u) << "the group's configuration is what it was";
  const std::uint64_t next = govern(5, "createRmNodeProposal(string,uint256)", {id(3), U256(1000)});
  EXPECT_NE(next, 0u) << refusal;
  govern(2, "voteProposal(uint256,bool)", {U256(next), U256(1)});
  EXPECT_EQ(status(next), 2u) << refusal;
}

TEST_P(GovernedSealers, NobodyGovernsFromAFrozenAccount) {
  const Bytes freeze = call_of(suite, "setAccountStatus(address,uint8)", {U256::from_be(governor(7)), U256(1)});
  vm::Message call{.keep_nonce = true, .from = governor(0), .to = built_in(0x10003), .gas_limit = 100'000'000};
  call.input = freeze;
  ASSERT_EQ(start(call).value_or(vm::Outcome{}).ending, vm::Ending::success);
  EXPECT_FALSE(carry_out(committee({7}, 2), {1, 2, 3}));
  EXPECT_NE(refusal.find("cannot be a governor"), std::string::npos) << refusal;
}

TEST_P(GovernedSealers, ASuspendedSealerComesBackByItself) {
  EXPECT_FALSE(carry_out(suspension(3, 2), {0, 1, 3})) << "it does not decide about itself";
  ASSERT_TRUE(carry_out(suspension(3, 2), {0, 1, 2})) << refusal;
  next_block();
  for (int left = 3; left > 0; --left) {
    EXPECT_FALSE(seals(3)) << left;
    EXPECT_TRUE(is_observer(config, keys[3].public_key));
    EXPECT_TRUE(setting_of(config, "suspended." + id(3))) << "everybody can read it";
    if (left > 1) {
      EXPECT_FALSE(carry_out(suspension(2, 3), {0, 1, 3})) << "the rest would be no quorum of the four";
    }
    next_block();
  }
  EXPECT_TRUE(seals(3));
  EXPECT_EQ(config.sealers.back().weight, 1u);
  EXPECT_FALSE(setting_of(config, "suspended." + id(3)));
  EXPECT_EQ(config.epoch, 3u);
  EXPECT_TRUE(carry_out(suspension(2, 3), {0, 1, 3})) << refusal;
}

TEST_P(GovernedSealers, ATimedActExpiresAndEndsItsSuspensionByBlockTime) {
  block.time_s = 1'800'000'000;
  SealersAct act = suspension(3, 2, 0);
  act.seconds = 60;
  for (const std::int64_t offset_s : {std::int64_t{-1}, kActSecondsMax + 1}) {
    act.expires_s = block.time_s + offset_s;
    EXPECT_FALSE(carry_out(act, {0, 1, 2})) << offset_s;
  }
  act.expires_s = block.time_s;
  block.number += 2 * kActBlocksMax;
  ASSERT_TRUE(carry_out(act, {0, 1, 2})) << refusal;
  for (const std::int64_t passed_s : {0, 59, 0, 1}) {
    block.number += kActBlocksMax;
    block.time_s += passed_s;
    next_block();
    EXPECT_FALSE(seals(3));
  }
  next_block();
  EXPECT_TRUE(seals(3));
}

TEST_P(GovernedSealers, WithoutTheFeatureAnActHasNoTimes) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::timed_governance));
  SealersAct act = suspension(3, 2);
  act.seconds = 60;
  EXPECT_FALSE(carry_out(act, {0, 1, 2}));
  EXPECT_TRUE(refusal.contains("blocks") && refusal.ends_with("is missing")) << refusal;
  act.expires_s = 1'800'000'000;
  EXPECT_FALSE(carry_out(act, {0, 1, 2}));
  EXPECT_TRUE(refusal.contains("last_block") && refusal.ends_with("is missing")) << refusal;
}

// Two acts of one block, too, leave a quorum of all.
TEST_P(GovernedSealers, NoRowOfSuspensionsNarrowsTheCircle) {
  ASSERT_TRUE(carry_out(suspension(3, 2), {0, 1, 2})) << refusal;
  EXPECT_FALSE(carry_out(suspension(2, 3), {0, 1, 3}));
  EXPECT_FALSE(carry_out(suspension(2, 3), {0, 1}));
  EXPECT_EQ(refusal, "not enough signatures: their total weight is 2, but 3 is required");
}

TEST_P(GovernedSealers, WhatTheCommitteeDecidesEndsASuspension) {
  ASSERT_TRUE(carry_out(suspension(3, 2, 2), {0, 1, 2})) << refusal;
  next_block();
  const std::uint64_t removal = govern(0, "createRmNodeProposal(string,uint256)", {id(3), U256(1000)});
  govern(1, "voteProposal(uint256,bool)", {U256(removal), U256(1)});
  ASSERT_EQ(status(removal), 2u) << refusal;
  next_block();
  const std::uint64_t back =
      govern(0, "createSetConsensusWeightProposal(string,uint32,bool,uint256)", {id(3), U256(), U256(1), U256(1000)});
  govern(1, "voteProposal(uint256,bool)", {U256(back), U256(1)});
  ASSERT_EQ(status(back), 2u) << refusal;
  for (int i = 0; i < 4; ++i) next_block();
  EXPECT_TRUE(is_observer(config, keys[3].public_key));
  EXPECT_FALSE(seals(3)) << "whoever was removed comes back as a stranger does";
}

TEST_P(GovernedSealers, WhatABlockDecidesStandsBesideTheEndOfASuspension) {
  ASSERT_TRUE(carry_out(suspension(3, 2, 1), {0, 1, 2})) << refusal;
  next_block();
  const std::uint64_t setting =
      govern(0, "createSetSysConfigProposal(string,string,uint256)", {"tx_count_limit", "7", U256(1000)});
  govern(1, "voteProposal(uint256,bool)", {U256(setting), U256(1)});
  ASSERT_EQ(status(setting), 2u) << refusal;
  next_block();
  EXPECT_TRUE(seals(3));
  EXPECT_EQ(config.tx_count_limit, 7u);
}

TEST_P(SealersActs, RejectsEachMalformedActAsReleasedNodesDo) {
  std::ifstream file(std::string(kSourceDir) + "/src/computing/precompiled/governance/golden_acts.txt");
  const Features newest = config.features;
  Features oldest = newest;
  for (const Feature later : {Feature::messages_v2, Feature::timed_governance})
    oldest.bits &= ~(1ull << static_cast<int>(later));
  int count = 0;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    const std::vector<std::string> columns = split(line, '|');
    for (const auto& [features, expected] : {std::pair(newest, columns.at(1)), {oldest, columns.at(2)}}) {
      config.features = features;
      begin_block();
      EXPECT_EQ(asked(input(kCheck, percent_decode(columns[0]), {})), percent_decode(expected)) << columns[0];
    }
    ++count;
  }
  EXPECT_EQ(count, 69);
}

TEST(SealersAct, ReadsWhatItWrites) {
  SealersAct act{"chain0", "group0", 3, 77, {{governor(1), 5}, {governor(2), 1}}, {}, 0};
  EXPECT_EQ(SealersAct::parse(act.to_text()).value().to_text(), act.to_text());
  act.governors.clear();
  act.node = NodeId::of(Bytes(64, 7));
  act.blocks = 20;
  const std::string text = act.to_text();
  EXPECT_EQ(SealersAct::parse(text).value().to_text(), text);
  for (std::size_t end = 0; end < text.size(); ++end) EXPECT_FALSE(SealersAct::parse(text.substr(0, end))) << end;
  for (const char* other : {"\n", " ", "# why\n", "[committee]\n", "blocks = 21\n"})
    EXPECT_FALSE(SealersAct::parse(text + other));
}

INSTANTIATE_TEST_SUITE_P(Suites, SealersActs, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::standard ? "Standard" : "Sm"; });
INSTANTIATE_TEST_SUITE_P(Suites, GovernedSealers, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::standard ? "Standard" : "Sm"; });

}  // namespace
}  // namespace hanse::precompiled
