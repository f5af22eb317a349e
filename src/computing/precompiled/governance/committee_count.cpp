// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How votes are counted.
#include <algorithm>
#include <set>

#include "computing/precompiled/governance/committee_proposal.hpp"
#include "protocol/committee_plant.hpp"
#include "protocol/rotation.hpp"

namespace hanse::precompiled {
namespace {

// In percent, rounded up: 2 of 3 are 67, and 51 is whatever exceeds one half.
bool reaches(std::uint64_t weight, std::uint64_t total, std::uint8_t rate) {
  return weight * 100 + total > total * rate;
}

bool suffices(std::uint64_t agreed, std::uint64_t total, const Requirement& requirement) {
  return (!requirement.two_thirds || agreed * 3 >= total * 2) && reaches(agreed, total, requirement.agreed);
}

// Returns nothing for a threshold change, which two thirds can always pass.
std::optional<Subject> subject_of(ProposalType type) {
  using enum ProposalType;
  switch (type) {
    case governor:
    case rates:
    case vote_computer:
      return Subject::committee;
    case node_weight:
    case node_removal:
      return Subject::members;
    case setting:
      return Subject::settings;
    case deploy_type:
    case deploy_right:
      return Subject::deployment;
    case administrator:
      return Subject::contracts;
    case account_status:
    case mint:
      return Subject::accounts;
    default:
      return std::nullopt;
  }
}

struct SignerVotes {
  const Governor* governor = nullptr;
  std::size_t yes = 0, no = 0;
};

Opinion opinion_of(const SignerVotes& votes) {
  const std::size_t signers = std::max<std::size_t>(votes.governor->signers.size(), 1),
                    needed = std::max<std::size_t>(votes.governor->signers_needed, 1);
  if (votes.yes >= needed) return Opinion::agrees;
  return signers - votes.no < needed ? Opinion::disagrees : Opinion::none;
}

// An account that has become a governor votes only for itself, even if another governor still lists it as a signer.
bool counts(const CommitteeVote& vote, const Governor& governor, const Committee& committee) {
  if (governor.since > vote.at && !PLANTED_IN_COMMITTEE(leavers_count)) return false;
  if (governor.signers.empty()) return vote.voter() == governor.account;
  const auto signer = std::ranges::find(governor.signers, vote.voter(), &Signer::account);
  return signer != governor.signers.end() && signer->since <= vote.at &&
         governor_for(committee, vote.voter()) == &governor;
}

}  // namespace

bool needs_two_thirds(ProposalType type) {
  using enum ProposalType;
  return type == governor || type == rates || type == vote_computer || type == node_weight || type == node_removal ||
         type == threshold || type == mint;
}

std::vector<ProposedChange> with_seats_as_members(std::vector<ProposedChange> changes) {
  for (ProposedChange& change : changes) {
    const std::string_view key = change.name;
    const bool is_about_seats = key.starts_with(kRotationFlag) || key == kTurnKey || key.starts_with(kTermWeightKey);
    if (change.type == ProposalType::setting && is_about_seats) change.type = ProposalType::node_weight;
  }
  return changes;
}

Requirement requirement_of(std::span<const ProposedChange> changes, const Committee& committee,
                           const VotingRates& rates) {
  Requirement all;
  for (const ProposedChange& change : changes) {
    const auto subject = subject_of(change.type);
    if (subject && !PLANTED_IN_COMMITTEE(thresholds_ignored))
      all.agreed = std::max(all.agreed, threshold_of(committee, *subject));
    if (needs_two_thirds(change.type)) {
      all.two_thirds = true;
      continue;
    }
    all.agreed = std::max({all.agreed, rates.agreed, kVotingRateMin});
    all.voted = std::max(all.voted, rates.voted);
  }
  return all;
}

ProposedChange status_change(const Address& account, std::uint32_t status) {
  const std::string_view name = status == 0 ? "normal" : status == 1 ? "frozen" : "abolished";
  return {.type = ProposalType::account_status, .account = account, .name = std::string(name), .weight = status};
}

Address resource_of(const ProposedChange& change) {
  using enum ProposalType;
  switch (change.type) {
    case rates:
    case threshold:
      return kCommitteeManager;
    case vote_computer:
      return kProposalManager;
    case deploy_type:
      return built_in(0x1005);
    case administrator:
      return change.contract;
    case setting:
      return built_in(0x1000);
    case node_weight:
    case node_removal:
      return built_in(0x1003);
    default:
      return change.account;
  }
}

ShownChange shown_change(const CommitteeProposal& proposal) {
  const ProposedChange* shown = &proposal.change;
  for (const ProposedChange& change : proposal.more)
    if (needs_two_thirds(change.type) && !needs_two_thirds(shown->type)) shown = &change;
  const ProposalType type = shown->type == ProposalType::threshold ? ProposalType::rates : shown->type;
  return {type, resource_of(*shown)};
}

ProposalStatus status_at(const CommitteeProposal& proposal, const Committee& committee, const Moment& now) {
  if (proposal.status != ProposalStatus::open) return proposal.status;
  if (proposal.expiry().has_passed(now)) return ProposalStatus::expired;
  if (PLANTED_IN_COMMITTEE(leavers_count)) return ProposalStatus::open;
  const Governor* proposer = governor_of(committee, proposal.proposer);
  return proposer && proposer->since <= proposal.at ? ProposalStatus::open : ProposalStatus::withdrawn;
}

std::string_view text_of(ProposalStatus status) {
  constexpr std::string_view kTexts[] = {"unknown", "open", "passed", "rejected", "withdrawn", "expired"};
  return kTexts[static_cast<std::size_t>(status)];
}

bool counts(const CommitteeVote& vote, const Committee& committee) {
  const Governor* governor = governor_of(committee, vote.governor);
  return governor != nullptr && counts(vote, *governor, committee);
}

std::map<Address, Opinion> opinions_on(const CommitteeProposal& proposal, const Committee& committee) {
  std::map<Address, SignerVotes> votes;
  for (const Governor& governor : committee.governors) votes.emplace(governor.account, SignerVotes{&governor});
  for (const CommitteeVote& vote : proposal.votes) {
    const auto found = votes.find(vote.governor);
    if (found == votes.end() || !counts(vote, *found->second.governor, committee)) continue;
    ++(vote.agrees ? found->second.yes : found->second.no);
  }
  std::map<Address, Opinion> opinions;
  for (const auto& [account, each] : votes) opinions.emplace_hint(opinions.end(), account, opinion_of(each));
  return opinions;
}

Voters voters_on(const CommitteeProposal& proposal, const Committee& committee) {
  const auto opinions = opinions_on(proposal, committee);
  std::set<Address> listed;
  Voters voters;
  for (const CommitteeVote& vote : proposal.votes) {
    const auto opinion = opinions.find(vote.governor);
    const bool was_counted =
        proposal.decided != 0
            ? vote.counted
            : opinion != opinions.end() && opinion->second == (vote.agrees ? Opinion::agrees : Opinion::disagrees);
    if (was_counted && listed.insert(vote.governor).second)
      (vote.agrees ? voters.agree : voters.against).push_back(vote.governor);
  }
  return voters;
}

Tally tally_of(const CommitteeProposal& proposal, const Committee& committee) {
  Tally tally{.total = weight_of(committee)};
  const auto opinions = opinions_on(proposal, committee);
  for (const Governor& governor : committee.governors) {
    const Opinion opinion = opinions.at(governor.account);
    if (opinion != Opinion::none) tally.voted += governor.weight;
    if (opinion == Opinion::agrees) tally.agreed += governor.weight;
    if (PLANTED_IN_COMMITTEE(vote_counted_twice) && opinion == Opinion::agrees)
      for (const CommitteeVote& vote : proposal.votes)
        if (vote.governor == governor.account && &vote != &proposal.votes.front()) tally.agreed += governor.weight;
  }
  return tally;
}

ProposalStatus decision_of(const Requirement& requirement, const Tally& tally) {
  const std::uint64_t at_most = tally.agreed + tally.total - tally.voted;  // if all others agree
  if (!suffices(at_most, tally.total, requirement)) return ProposalStatus::rejected;
  if (PLANTED_IN_COMMITTEE(absent_votes_ignored) && suffices(tally.agreed, tally.voted, requirement))
    return ProposalStatus::passed;
  const bool passes =
      suffices(tally.agreed, tally.total, requirement) && reaches(tally.voted, tally.total, requirement.voted);
  return passes ? ProposalStatus::passed : ProposalStatus::open;
}

}  // namespace hanse::precompiled
