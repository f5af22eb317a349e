// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a group that a committee governs, whose contracts are called by its governors and others.
#pragma once

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::precompiled {

constexpr std::uint64_t kBlocks = 604'800;
constexpr std::string_view kUpdateGovernor = "createUpdateGovernorProposal(address,uint32,uint256)",
                           kSetRates = "createSetRateProposal(uint8,uint8,uint256)",
                           kSetValue = "createSetSysConfigProposal(string,string,uint256)",
                           kSetNode = "createSetConsensusWeightProposal(string,uint32,bool,uint256)",
                           kRemoveNode = "createRmNodeProposal(string,uint256)", kVote = "voteProposal(uint256,bool)",
                           kRevoke = "revokeProposal(uint256)";

inline Address governor(std::uint16_t number) { return vm::address(0xe00 + number); }
inline U256 word(const Address& address) { return U256::from_be(address); }
inline std::string node(std::uint8_t seed) { return to_hex(Bytes(64, seed)); }

// Four governors of weight 1, four sealers and an observer.
struct CommitteeVotes : ContractFixture {
  Address caller = governor(0);

  CommitteeVotes() {
    config.features.set(Feature::governance);
    for (std::uint8_t i = 1; i <= 4; ++i) config.sealers.push_back({NodeId::of(Bytes(64, i)), 1});
    config.observers = {NodeId::of(Bytes(64, 5))};
    govern({1, 1, 1, 1});
  }
  void govern(std::initializer_list<std::uint32_t> weights, std::uint8_t rules = kNewestCommitteeRules) {
    Committee committee{.rules = rules};
    for (const std::uint32_t weight : weights)
      committee.governors.push_back({governor(static_cast<std::uint16_t>(committee.governors.size())), weight});
    contracts = precompiled::contracts(config);
    begin();
    EXPECT_TRUE(journal->set_row(kCommitteeTable, {}, tars::encode(committee)));
  }
  vm::Outcome call(const Address& contract, std::string_view signature, Arguments arguments) {
    const Bytes input = call_of(suite, signature, arguments);
    vm::Message message{.keep_nonce = true, .from = caller, .to = contract, .gas_limit = 100'000'000, .input = input};
    return start(message).value_or(vm::Outcome{});
  }
  Committee committee() {
    const auto row = journal->row(kCommitteeTable, {}).value();
    return tars::decode<Committee>(row.value()).value();
  }
  // The id; 0 where it is refused, and then `refusal` says why.
  std::uint64_t propose(std::uint16_t by, std::string_view signature, Arguments arguments) {
    caller = governor(by);
    return number(call(kCommitteeManager, signature, arguments));
  }
  bool vote(std::uint16_t by, std::uint64_t id, bool agrees = true) {
    caller = governor(by);
    const vm::Outcome outcome = call(kCommitteeManager, kVote, {U256(id), U256(agrees)});
    refusal = why(outcome);
    return outcome.ending == vm::Ending::success;
  }
  std::uint64_t number(const vm::Outcome& outcome) {
    refusal = outcome.ending == vm::Ending::success ? "" : why(outcome);
    return refusal.empty() && outcome.output.size() >= 32 ? U256::from_be(BytesView(outcome.output).first(32)).limbs[0]
                                                          : 0;
  }
  std::uint64_t ask_number(const Address& contract, std::string_view signature, Arguments arguments) {
    return number(call(contract, signature, arguments));
  }
  ProposalStatus status(std::uint64_t id) {
    return static_cast<ProposalStatus>(ask_number(kProposalManager, "getProposalStatus(uint256)", {U256(id)}));
  }
  std::uint64_t weight(std::uint16_t of) { return ask_number(kCommittee, "getWeight(address)", {word(governor(of))}); }
  // As the next block will have it.
  GroupConfig next() {
    Bytes key;
    append_be(key, config.epoch + 1);
    const auto row = journal->row("config", key).value();
    return row ? tars::decode<GroupConfig>(*row).value() : config;
  }

  std::string refusal;
};

}  // namespace hanse::precompiled
