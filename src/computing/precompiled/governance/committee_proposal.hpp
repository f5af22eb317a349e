// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a committee votes on: one change or several, which are made together or not at all. Numbers of types and states
// are FISCO BCOS's, whose clients show them. One proposal at a time is open for each thing that can be changed: a
// setting, a node, an account.
//
// Who agrees is weighed against all governors, not only against those who voted: a change of the committee itself or of
// the group's members needs two thirds, anything else more than half. The rates, the vote computer and the threshold of
// a subject can ask for more. None of them has a say about thresholds, and only a threshold has one about the
// committee, so that two thirds can always put them right.
#pragma once

#include <map>

#include "computing/precompiled/governance/committee.hpp"

namespace hanse::precompiled {

enum class ProposalType : std::uint8_t {
  none = 0,
  governor = 11,        // account, weight; 0 removes it
  rates = 12,           // weight: of those who vote; rate: of those who agree
  vote_computer = 13,   // account: of the contract
  deploy_type = 21,     // weight: the type
  deploy_right = 22,    // account, adds
  administrator = 31,   // account, contract
  setting = 41,         // name, value
  node_weight = 51,     // name: of the node; weight, adds
  node_removal = 52,    // name
  account_status = 61,  // account; weight, name: the status
  threshold = 101,      // name: of the subject; rate: percent, 0: the least
  mint = 102            // account; value: wei, in decimal. Needs Feature::execution_v2
};

struct ProposedChange {
  ProposalType type = ProposalType::none;
  Address account, contract;
  std::string name, value;
  std::uint32_t weight = 0;
  std::uint8_t rate = 0;
  bool adds = false;

  bool operator==(const ProposedChange&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.type), field(2, self.account), field(3, self.contract), field(4, self.name), field(5, self.value);
    field(6, self.weight), field(7, self.rate), field(8, self.adds);
  }
};

constexpr std::size_t kChangesMax = 20;  // of a proposal

// Of an account: 0 normal, 1 frozen, 2 abolished.
ProposedChange status_change(const Address& account, std::uint32_t status);

enum class ProposalStatus : std::uint8_t {
  unknown = 0,
  open = 1,
  passed = 2,
  rejected = 3,
  withdrawn = 4,
  expired = 5
};

// The members from `signer` on are there since rules 1 (protocol/committee.hpp).
struct CommitteeVote {
  Address governor;
  bool agrees = false;
  std::uint64_t at = 0;           // Committee::change
  std::optional<Address> signer;  // who voted for an organisation
  BlockNumber number = 0;
  bool counted = false;  // when the proposal was decided

  const Address& voter() const { return signer ? *signer : governor; }
  static void fields(auto& self, auto&& field) {
    field(1, self.governor), field(2, self.agrees), field(3, self.at), field(4, self.signer), field(5, self.number);
    field(6, self.counted);
  }
};

// The members from `more` on are there since rules 1.
struct CommitteeProposal {
  ProposedChange change;
  Address proposer;
  BlockNumber deadline = 0;  // the last block that may decide it
  ProposalStatus status = ProposalStatus::open;
  std::uint64_t at = 0;  // Committee::change
  std::vector<CommitteeVote> votes;
  std::vector<ProposedChange> more;   // after the first
  std::vector<std::string> replaced;  // of one that passed: what held before, for each change (value_before)
  BlockNumber decided = 0;            // passed, rejected or withdrawn in this block
  std::uint64_t agreed = 0, disagreed = 0, weight = 0;  // as it was decided; of all governors

  std::vector<ProposedChange> changes() const {
    std::vector<ProposedChange> all{change};
    all.insert(all.end(), more.begin(), more.end());
    return all;
  }
  static void fields(auto& self, auto&& field) {
    field(1, self.change), field(2, self.proposer), field(3, self.deadline), field(4, self.status), field(5, self.at);
    field(6, self.votes), field(7, self.more), field(8, self.replaced), field(9, self.decided), field(10, self.agreed);
    field(11, self.disagreed), field(12, self.weight);
  }
};

// What is changed, as clients name it: an account or a contract.
Address resource_of(const ProposedChange& change);
// For clients that know one change a proposal, and the types of FISCO BCOS: the first that takes most votes.
struct ShownChange {
  ProposalType type = ProposalType::none;
  Address resource;
};
ShownChange shown_change(const CommitteeProposal& proposal);

// As of a block: a deadline that is over and a proposer who left have closed it, though nobody wrote that down.
ProposalStatus status_at(const CommitteeProposal& proposal, const Committee& committee, BlockNumber number);

std::string_view text_of(ProposalStatus status);

// An account that has left, or joined again since, has no vote.
bool counts(const CommitteeVote& vote, const Committee& committee);

// What a governor says. An organisation agrees once enough of its signers do, and disagrees once they cannot any more.
enum class Opinion : std::uint8_t { none, agrees, disagrees };
std::map<Address, Opinion> opinions_on(const CommitteeProposal& proposal, const Committee& committee);

// The governors whose vote is counted, or was when the proposal was decided; in the order of the votes.
struct Voters {
  std::vector<Address> agree, against;
};
Voters voters_on(const CommitteeProposal& proposal, const Committee& committee);

// By weight.
struct Tally {
  std::uint64_t agreed = 0, voted = 0, total = 0;
};
Tally tally_of(const CommitteeProposal& proposal, const Committee& committee);

// What a decision takes, of the weight of all governors: the most that one of its changes takes.
struct Requirement {
  bool two_thirds = false;
  std::uint8_t agreed = 0, voted = 0;  // percent
};
Requirement requirement_of(std::span<const ProposedChange> changes, const Committee& committee,
                           const VotingRates& rates);
bool needs_two_thirds(ProposalType type);
// For counting only: settings that decide who works in a rotating committee become changes of members.
std::vector<ProposedChange> with_seats_as_members(std::vector<ProposedChange> changes);

// Passed or rejected as soon as the votes that are missing cannot change it, else open.
ProposalStatus decision_of(const Requirement& requirement, const Tally& tally);

// Rows. Ids count from 1.
Result<std::uint64_t> proposal_count(Call& call);
Result<std::optional<CommitteeProposal>> proposal_of(Call& call, std::uint64_t id);
// 0: none. `name`: as in ProposedChange, where one resource stands for several things.
Result<std::uint64_t> last_proposal_for(Call& call, ProposalType type, const Address& resource,
                                        std::string_view name = {});

constexpr BlockNumber kVotingBlocks = 604'800;  // what FISCO BCOS's SDK asks for
constexpr BlockNumber kVotingBlocksMax = 10'000'000;

// A proposal of the caller, who agrees to it: where that is enough, the changes are made in the same call. Answers the
// id. Refused: he is no governor, one for the same thing is open, or the changes cannot be made one after the other.
Result<std::uint64_t> propose(Call& call, std::vector<ProposedChange> changes,
                              BlockNumber voting_blocks = kVotingBlocks);
Result<void> vote(Call& call, std::uint64_t id, bool agrees);
Result<void> withdraw(Call& call, std::uint64_t id);
// Removes the caller's vote in favour of an open proposal, if there is one. A proposal that is left without a vote in
// favour is withdrawn.
Result<void> retract_vote(Call& call, std::uint64_t id);
// Counts once more, for what has changed since the last vote. Whoever calls it decides nothing.
Result<ProposalStatus> settle(Call& call, std::uint64_t id);

}  // namespace hanse::precompiled
