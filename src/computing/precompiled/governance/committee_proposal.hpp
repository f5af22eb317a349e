// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A proposal contains one or more changes, which are applied atomically. Type and status numbers are FISCO BCOS's,
// whose clients display them. At most one proposal is open for each setting, node or account.
//
// Votes in favour are measured against the weight of all governors, not only of those who voted. Changing the committee
// or the group's members needs two thirds, and anything else more than half. The rates, the vote computer and a
// subject's threshold can require more. None of these applies to changes of thresholds, and only a threshold applies to
// changes of the committee, so two thirds can always correct them.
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

// Builds a change of an account's status: 0 is normal, 1 frozen and 2 abolished.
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
  std::vector<std::string> replaced;  // If it passed, the previous value for each change (value_before).
  BlockNumber decided = 0;            // passed, rejected or withdrawn in this block
  std::uint64_t agreed = 0, disagreed = 0, weight = 0;  // The weights at the decision. `weight` is the total.
  std::int64_t deadline_s = 0;                          // Needs Feature::timed_governance.

  Deadline expiry() const { return {deadline, deadline_s}; }
  std::vector<ProposedChange> changes() const {
    std::vector<ProposedChange> all{change};
    all.insert(all.end(), more.begin(), more.end());
    return all;
  }
  static void fields(auto& self, auto&& field) {
    field(1, self.change), field(2, self.proposer), field(3, self.deadline), field(4, self.status), field(5, self.at);
    field(6, self.votes), field(7, self.more), field(8, self.replaced), field(9, self.decided), field(10, self.agreed);
    field(11, self.disagreed), field(12, self.weight), field(13, self.deadline_s);
  }
};

// Returns the account or contract by which clients identify the change.
Address resource_of(const ProposedChange& change);
// The first change with the highest requirement, for clients that expect one change of a FISCO BCOS type per proposal.
struct ShownChange {
  ProposalType type = ProposalType::none;
  Address resource;
};
ShownChange shown_change(const CommitteeProposal& proposal);

// Returns the effective status at a block. A passed deadline or a departed proposer closes a proposal without a write.
ProposalStatus status_at(const CommitteeProposal& proposal, const Committee& committee, const Moment& now);

std::string_view text_of(ProposalStatus status);

// Returns false if the voter has left the committee since voting, even if it has joined again.
bool counts(const CommitteeVote& vote, const Committee& committee);

// A governor's position. An organisation agrees once enough signers do, and disagrees once that is impossible.
enum class Opinion : std::uint8_t { none, agrees, disagrees };
std::map<Address, Opinion> opinions_on(const CommitteeProposal& proposal, const Committee& committee);

// The governors whose vote is counted, or was when the proposal was decided; in the order of the votes.
struct Voters {
  std::vector<Address> agree, against;
};
Voters voters_on(const CommitteeProposal& proposal, const Committee& committee);

// The sums of the governors' weights.
struct Tally {
  std::uint64_t agreed = 0, voted = 0, total = 0;
};
Tally tally_of(const CommitteeProposal& proposal, const Committee& committee);

// The share of the total weight that a proposal needs: the highest requirement among its changes.
struct Requirement {
  bool two_thirds = false;
  std::uint8_t agreed = 0, voted = 0;  // percent
};
Requirement requirement_of(std::span<const ProposedChange> changes, const Committee& committee,
                           const VotingRates& rates);
bool needs_two_thirds(ProposalType type);
// For counting only: settings that decide who works in a rotating committee become changes of members.
std::vector<ProposedChange> with_seats_as_members(std::vector<ProposedChange> changes);

// Returns passed or rejected as soon as the outstanding votes cannot change the outcome, otherwise open.
ProposalStatus decision_of(const Requirement& requirement, const Tally& tally);

// These read stored proposals. Ids start at 1.
Result<std::uint64_t> proposal_count(Call& call);
Result<std::optional<CommitteeProposal>> proposal_of(Call& call, std::uint64_t id);
// Returns the latest proposal's id, or 0. `name` (as in ProposedChange) distinguishes subjects that share a resource.
Result<std::uint64_t> last_proposal_for(Call& call, ProposalType type, const Address& resource,
                                        std::string_view name = {});

constexpr BlockNumber kVotingBlocks = 604'800;  // what FISCO BCOS's SDK asks for
constexpr BlockNumber kVotingBlocksMax = 10'000'000;
constexpr std::int64_t kVotingSeconds = 7 * kSecondsInDay, kVotingSecondsMax = 365 * kSecondsInDay;

// Creates a proposal with the caller's vote in favour and returns its id. If that vote suffices, the changes are
// applied in the same call. Fails with refused if the caller is not a governor, a proposal on the same subject is open,
// or the changes cannot be applied in order.
Result<std::uint64_t> propose(Call& call, std::vector<ProposedChange> changes, const Period& period);
Result<void> vote(Call& call, std::uint64_t id, bool agrees);
Result<void> withdraw(Call& call, std::uint64_t id);
// Removes the caller's vote in favour of an open proposal, if there is one. A proposal that is left without a vote in
// favour is withdrawn.
Result<void> retract_vote(Call& call, std::uint64_t id);
// Recounts the votes to reflect changes since the last vote. The outcome does not depend on the caller.
Result<ProposalStatus> settle(Call& call, std::uint64_t id);

}  // namespace hanse::precompiled
