// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rules 0: nodes of the first version with committees may run the group as well, so that every answer, its gas and its
// rows have to be that version's. The digests below come from commit 3191da2, which ran this same story.
#include "base/prng.hpp"
#include "computing/precompiled/governance/committee_fixture.hpp"

namespace hanse::precompiled {
namespace {

using enum ProposalStatus;

// Any call of a governor or a stranger, directly or through a contract that governs too.
struct CommitteeRules : CommitteeVotes {
  // The recorded state holds configurations, and those versions had no such feature.
  CommitteeRules() {
    config.features.bits &= ~(1ull << static_cast<int>(Feature::privacy_contracts));
    config.features.bits &= (2ull << static_cast<int>(Feature::execution_v2)) - 1;  // nor any later feature
  }

  const Address proxy = proxy_of(kCommitteeManager, vm::CALL);
  Bytes told;  // all that was answered
  std::size_t passed_count = 0;

  void begin_story() {
    govern({2, 1, 1, 3}, 0);
    Committee started = committee();
    started.governors.push_back({proxy, 1});
    EXPECT_TRUE(journal->set_row(kCommitteeTable, {}, tars::encode(started)));
  }
  void tell(const Address& contract, std::string_view signature, Arguments arguments, std::uint64_t gas) {
    const Bytes input = call_of(suite, signature, arguments);
    const vm::Message message{.keep_nonce = true, .from = caller, .to = contract, .gas_limit = gas, .input = input};
    const vm::Outcome outcome = start(message).value_or(vm::Outcome{});
    told.push_back(static_cast<std::uint8_t>(outcome.ending));
    append_be(told, outcome.gas_used);
    append(told, outcome.output);
  }
  void propose_something(Prng& random, const Address& to, std::uint64_t gas) {
    const U256 account = word(governor(static_cast<std::uint16_t>(random.below(7)))), small(random.below(4)),
               blocks(random.below(400));
    const std::string id = node(static_cast<std::uint8_t>(1 + random.below(6)));
    const std::string value = std::to_string(1000 + random.below(3));
    switch (random.below(9)) {
      case 0:
        return tell(to, kUpdateGovernor, {account, small, blocks}, gas);
      case 1:
        return tell(to, kSetRates, {U256(45 + random.below(30)), U256(51 + random.below(30)), blocks}, gas);
      case 2:
        return tell(to, "createSetDeployAuthTypeProposal(uint8,uint256)", {small, blocks}, gas);
      case 3:
        return tell(to, "createModifyDeployAuthProposal(address,bool,uint256)", {account, small, blocks}, gas);
      case 4:
        return tell(to, "createResetAdminProposal(address,address,uint256)", {account, word(proxy), blocks}, gas);
      case 5:
        return tell(to, kSetNode, {std::string_view(id), small, U256(random.below(2)), blocks}, gas);
      case 6:
        return tell(to, kRemoveNode, {std::string_view(id), blocks}, gas);
      case 7:
        return tell(to, "createUpgradeVoteComputerProposal(address,uint256)", {word(kCommittee), blocks}, gas);
      default:
        return tell(to, kSetValue, {"tx_count_limit", std::string_view(value), blocks}, gas);
    }
  }
  void ask_something(Prng& random, std::uint64_t gas) {
    const U256 id(random.below(30)), account = word(governor(static_cast<std::uint16_t>(random.below(7))));
    switch (random.below(12)) {
      case 0:
        return tell(kProposalManager, "getProposalInfo(uint256)", {id}, gas);
      case 1:
        return tell(kProposalManager, "getProposalInfoList(uint256,uint256)", {id, id}, gas);
      case 2:
        return tell(kProposalManager, "getProposalChange(uint256)", {id}, gas);
      case 3:
        return tell(kProposalManager, "refreshProposalStatus(uint256)", {id}, gas);
      case 4:
        return tell(kCommittee, "getCommitteeInfo()", {}, gas);
      case 5:
        return tell(kCommittee, "getWeight(address)", {account}, gas);
      case 6:
        return tell(kCommitteeManager, "isGovernor(address)", {account}, gas);
      case 7:
        return tell(kCommitteeManager, "getProposalType(uint256)", {id}, gas);
      case 8:
        return tell(built_in(0x1003), "setTermWeight(string,uint256)", {node(1), id}, gas);
      case 9:
        return tell(built_in(0x1010), "makeShard(string)", {"one"}, gas);
      case 10:
        return tell(kCommitteeManager, kRevoke, {id}, gas);
      default:
        return tell(built_in(0x10003), "setAccountStatus(address,uint8)", {account, U256(random.below(4))}, gas);
    }
  }
  // What came with later rules is unknown here, whatever it is sent.
  void ask_for_what_came_later(Prng& random, const Address& to, std::uint64_t gas) {
    switch (random.below(5)) {
      case 0:
        return tell(to, "setSigners(address[],uint32)", {abi::list({}), U256(1)}, gas);
      case 1:
        return tell(kCommittee, "getThresholds()", {}, gas);
      case 2:
        return tell(kCommittee, "getSigners()", {}, gas);
      case 3:
        return tell(kProposalManager, "getProposalRecord(uint256)", {U256(1)}, gas);
      default:
        return tell(to, "createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)",
                    {abi::list({}), U256(1)}, gas);
    }
  }
  // One of the newest, or one that is not there yet.
  std::uint64_t some_id(Prng& random) {
    const auto count = journal->row("proposals", {}).value();
    const std::uint64_t newest = count ? read_be<std::uint64_t>(count->data()) : 0;
    return newest + 1 - std::min(newest, random.below(4));
  }
  Hash run_story(std::uint64_t seed) {
    Prng random(seed);
    begin_story();
    for (int step = 0; step < 200; ++step) {
      caller = governor(static_cast<std::uint16_t>(random.below(6)));
      const Address to = random.chance(1, 4) ? proxy : kCommitteeManager;
      const std::uint64_t gas = random.chance(1, 8) ? 22'000 + random.below(60'000) : 100'000'000;
      if (random.chance(1, 5)) {
        propose_something(random, to, gas);
      } else if (random.chance(2, 3)) {
        const U256 id(some_id(random)), agrees(random.chance(7, 8));
        tell(to, kVote, {id, agrees}, gas);
      } else if (random.chance(1, 8)) {
        ask_for_what_came_later(random, to, gas);
      } else {
        ask_something(random, gas);
      }
      block.number += static_cast<BlockNumber>(random.below(3));
    }
    passed_count += journal->logs().size();
    journal->end_transaction(true);
    append(told, state::write_set_root(suite, journal->diff().value()));
    return hash_of(suite, told);
  }
};

TEST_P(CommitteeRules, OlderOnesAnswerToTheLastUnitOfGasAsTheirVersionDid) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
  Bytes all;
  for (std::uint64_t seed = 0; seed < 40; ++seed) append(all, run_story(seed));
  EXPECT_GT(passed_count, 40u);
  EXPECT_EQ(to_hex(hash_of(suite, all)), suite == Suite::standard
                                             ? "2741582b2a27b88502f13be327048ccaa4da131e2d726e38a6eaa50a523868e9"
                                             : "cd73960eb3e44d8daf27d453455a79b6bc87a4f7ec2726b705b75529cd29af49");
}

INSTANTIATE_TEST_SUITE_P(Suites, CommitteeRules, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
