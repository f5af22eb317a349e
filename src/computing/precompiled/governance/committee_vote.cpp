// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stores proposals, records votes, and applies the changes of proposals that pass.
#include <algorithm>
#include <set>

#include "base/hex.hpp"
#include "base/released_wording.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/governance/committee_change.hpp"
#include "protocol/committee_plant.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kProposals = "proposals";           // id(8) → proposal; the empty key: how many there are
constexpr std::string_view kLastProposals = "last proposals";  // what is changed → id(8) of the last one

constexpr std::size_t kVotesKept = 1000;

// `name` distinguishes settings or nodes, which share one resource address.
Bytes subject_of(ProposalType type, const Address& resource, std::string_view name = {}) {
  Bytes key{static_cast<std::uint8_t>(type)};
  append(key, resource);
  append(key, as_bytes(name));
  return key;
}

Result<std::uint64_t> number_in(Call& call, std::string_view table, BytesView key) {
  const auto row = TRY(call.row(table, key));
  return row ? read_be<std::uint64_t>(row->data()) : 0;
}

Result<void> store(Call& call, std::uint64_t id, const CommitteeProposal& proposal) {
  return call.set_row(kProposals, number_key(id), tars::encode(proposal), length_in(call));
}

// A vote computer can only raise the required majority, and is ignored if all changes need two thirds.
Result<ProposalStatus> decide(Call& call, const CommitteeProposal& proposal, const Committee& committee) {
  auto changes = proposal.changes();
  // Without rotation, the seat count and period are ordinary settings, as in older releases.
  if (call.config.rotation || setting_of(call.config, kAllowRotation) ||
      std::ranges::count(changes, kRotationFlag, &ProposedChange::name) > 0)
    changes = with_seats_as_members(std::move(changes));
  const Tally tally = tally_of(proposal, committee);
  const bool is_asked = committee.vote_computer != Address{} &&
                        !std::ranges::all_of(changes, [](const auto& change) { return needs_two_thirds(change.type); });
  if (!is_asked) return decision_of(requirement_of(changes, committee, committee.rates), tally);
  const ProposalStatus without = decision_of(requirement_of(changes, committee, {}), tally);
  if (without == ProposalStatus::rejected) return without;
  const Voters voters = voters_on(proposal, committee);
  const auto status = ask_vote_computer(call, committee.vote_computer, voters.agree, voters.against);
  return status && *status == ProposalStatus::passed ? without : status;
}

// Records the tally of a decided proposal, so that it stays readable after the committee changes.
Result<void> record(Call& call, CommitteeProposal& proposal, const Committee& committee) {
  if (committee.rules == 0 || proposal.status == ProposalStatus::open) return {};
  const Tally tally = tally_of(proposal, committee);
  proposal.decided = call.number;
  proposal.agreed = tally.agreed;
  proposal.disagreed = tally.voted - tally.agreed;
  proposal.weight = tally.total;
  const auto opinions = opinions_on(proposal, committee);
  for (CommitteeVote& vote : proposal.votes)
    vote.counted =
        counts(vote, committee) && opinions.at(vote.governor) == (vote.agrees ? Opinion::agrees : Opinion::disagrees);
  if (proposal.status != ProposalStatus::passed) return {};
  for (const ProposedChange& change : proposal.changes()) {
    proposal.replaced.push_back(TRY(value_before(call, change)));
  }
  return {};
}

Result<void> count(Call& call, std::uint64_t id, CommitteeProposal& proposal, const Committee& committee) {
  const auto status = TRY(decide(call, proposal, committee));
  proposal.status = status;
  TRY(record(call, proposal, committee));
  TRY(store(call, id, proposal));
  if (status != ProposalStatus::passed) return {};
  const auto code = make_changes(call, proposal.changes());
  if (!code) return std::unexpected(wrap_error(code.error(), "the proposal would pass, but cannot be executed: {}"));
  return call.log(kCommitteeManager, "execResult(int256)", abi::encode({abi::signed_number(*code)}));
}

const Address& voter_in(const Call& call) {
  return PLANTED_IN_COMMITTEE(origin_votes) ? call.origin : call.callee.from;
}

// Returns the committee, or fails unless the caller signs for a governor.
Result<Committee> committee_of_caller(Call& call) {
  auto committee = committee_of(call);
  if (!committee || governor_for(*committee, voter_in(call))) return committee;
  return fail(Code::refused, "{} is not a governor of this group", to_hex0x(voter_in(call)));
}

CommitteeVote vote_of(const Call& call, const Committee& committee, bool agrees) {
  const Governor& governor = *governor_for(committee, voter_in(call));
  CommitteeVote vote{governor.account, agrees, committee.change};
  if (!governor.signers.empty()) vote.signer = voter_in(call);
  if (committee.rules > 0) vote.number = call.number;
  return vote;
}

struct OpenProposal {
  Committee committee;
  CommitteeProposal proposal;
};
Result<OpenProposal> open_proposal(Call& call, std::uint64_t id) {
  auto committee = TRY(committee_of_caller(call));
  auto proposal = TRY(proposal_of(call, id));
  if (!proposal) return fail(Code::not_found, "there is no proposal {}", id);
  ProposalStatus status = status_at(*proposal, committee, call.now());
  if (PLANTED_IN_COMMITTEE(expiry_forgotten) && status == ProposalStatus::expired) status = ProposalStatus::open;
  if (PLANTED_IN_COMMITTEE(withdrawn_can_pass) && status == ProposalStatus::withdrawn) status = ProposalStatus::open;
  if (status == ProposalStatus::expired && proposal->expiry().is_timed())
    return fail(Code::refused, "proposal {} expired at {}", id, proposal->expiry().text());
  if (status == ProposalStatus::expired)
    return fail(Code::refused, "proposal {} expired after block {}", id, proposal->deadline);
  if (status != ProposalStatus::open)
    return fail(Code::refused, "proposal {} is no longer open (status: {})", id, text_of(status));
  return OpenProposal{std::move(committee), std::move(*proposal)};
}

Result<void> check_none_is_open(Call& call, const Committee& committee, BytesView subject) {
  const auto last = TRY(number_in(call, kLastProposals, subject));
  const auto proposal = TRY(proposal_of(call, last));
  if (!proposal || status_at(*proposal, committee, call.now()) != ProposalStatus::open) return {};
  if (proposal->expiry().is_timed())
    return fail(Code::refused, "conflicting proposal {} is open until {}; vote on it or withdraw it first", last,
                proposal->expiry().text());
  return fail(Code::refused, "conflicting proposal {} is open until block {}; vote on it or withdraw it first", last,
              proposal->deadline);
}

Bytes subject_of(const ProposedChange& change) { return subject_of(change.type, resource_of(change), change.name); }

Result<void> check_subjects(Call& call, const Committee& committee, Changes changes) {
  std::set<Bytes> subjects;
  for (const ProposedChange& change : changes) {
    const auto [subject, is_first] = subjects.insert(subject_of(change));
    if (!is_first) return fail(Code::refused, "the proposal changes the same item twice; remove one of the changes");
    TRY(check_none_is_open(call, committee, *subject));
  }
  return {};
}

// Rejects changes without effect. A batched deploy right is exempt, because the batch may switch to another list.
Result<void> check_something_changes(Call& call, const Committee& committee, Changes changes) {
  if (committee.rules == 0) return {};
  for (const ProposedChange& change : changes) {
    if (change.type == ProposalType::deploy_right && changes.size() > 1) continue;
    const auto before = TRY(value_before(call, change));
    if (before != value_after(change)) continue;
    if (before.empty())
      return fail(Code::refused, "nothing would change: the node is not a member, or the value is already unset");
    return fail(Code::refused, "nothing would change: the value is already {}", before);
  }
  return {};
}

Result<void> store_last(Call& call, std::uint64_t id, Changes changes) {
  TRY(call.set_row(kProposals, {}, number_key(id)));
  for (const ProposedChange& change : changes)
    for (const Bytes& key : {subject_of(change.type, resource_of(change)), subject_of(change)})
      TRY(call.set_row(kLastProposals, key, number_key(id)));
  return {};
}

}  // namespace

Result<std::uint64_t> proposal_count(Call& call) { return number_in(call, kProposals, {}); }

Result<std::optional<CommitteeProposal>> proposal_of(Call& call, std::uint64_t id) {
  const auto row = TRY(call.row(kProposals, number_key(id), length_in(call)));
  if (!row) return std::nullopt;
  return tars::decode<CommitteeProposal>(*row);
}

Result<std::uint64_t> last_proposal_for(Call& call, ProposalType type, const Address& resource, std::string_view name) {
  return number_in(call, kLastProposals, subject_of(type, resource, name));
}

Result<std::uint64_t> propose(Call& call, std::vector<ProposedChange> changes, const Period& period) {
  if (period.blocks < 0 || period.blocks > kVotingBlocksMax)
    return fail(Code::refused, "the voting period must be at most {} blocks", kVotingBlocksMax);
  if (changes.empty() || changes.size() > kChangesMax)
    return fail(Code::refused, "a proposal must contain 1 to {} changes", kChangesMax);
  const auto committee = TRY(committee_of_caller(call));
  TRY(check_subjects(call, committee, changes));
  TRY(check_changes(call, changes));
  TRY(check_something_changes(call, committee, changes));
  const std::uint64_t id = TRY(proposal_count(call)) + 1;
  TRY(store_last(call, id, changes));
  const CommitteeVote own = vote_of(call, committee, true);
  const Deadline deadline = period.after(call.now());
  CommitteeProposal proposal{
      .change = std::move(changes.front()),
      .proposer = own.governor,
      .deadline = deadline.last_block,
      .at = committee.change,
      .votes = {own},
      .more = {std::make_move_iterator(changes.begin() + 1), std::make_move_iterator(changes.end())},
      .deadline_s = deadline.time_s};
  TRY(count(call, id, proposal, committee));
  return id;
}

Result<void> vote(Call& call, std::uint64_t id, bool agrees) {
  auto open = TRY(open_proposal(call, id));
  auto& [committee, proposal] = open;
  const CommitteeVote own = vote_of(call, committee, agrees);
  for (const CommitteeVote& vote : proposal.votes)
    if (vote.governor == own.governor && vote.voter() == own.voter() && counts(vote, committee) &&
        !PLANTED_IN_COMMITTEE(vote_counted_twice))
      return fail(Code::refused, "{} has already voted on proposal {}", to_hex0x(own.voter()), id);
  // Obsolete votes are kept for the record, up to a limit.
  if (committee.rules == 0 || proposal.votes.size() >= kVotesKept)
    std::erase_if(proposal.votes,
                  [&](const CommitteeVote& vote) { return vote.governor == own.governor && !counts(vote, committee); });
  proposal.votes.push_back(own);
  return count(call, id, proposal, committee);
}

Result<void> withdraw(Call& call, std::uint64_t id) {
  auto open = TRY(open_proposal(call, id));
  if (open.proposal.proposer != governor_for(open.committee, voter_in(call))->account)
    return fail(Code::refused, "only the proposer, {}, can withdraw proposal {}", to_hex0x(open.proposal.proposer), id);
  open.proposal.status = ProposalStatus::withdrawn;
  TRY(record(call, open.proposal, open.committee));
  return store(call, id, open.proposal);
}

Result<void> retract_vote(Call& call, std::uint64_t id) {
  const auto committee = TRY(committee_of_caller(call));
  auto found = TRY(proposal_of(call, id));
  if (!found || status_at(*found, committee, call.now()) != ProposalStatus::open) return {};
  CommitteeProposal& proposal = *found;
  const auto is_in_favour = [&](const CommitteeVote& vote) { return vote.agrees && counts(vote, committee); };
  const auto is_own = [&](const CommitteeVote& vote) { return is_in_favour(vote) && vote.voter() == voter_in(call); };
  if (std::erase_if(proposal.votes, is_own) == 0) return {};
  if (std::ranges::none_of(proposal.votes, is_in_favour)) proposal.status = ProposalStatus::withdrawn;
  TRY(record(call, proposal, committee));
  return store(call, id, proposal);
}

Result<ProposalStatus> settle(Call& call, std::uint64_t id) {
  const auto committee = TRY(committee_of(call));
  auto proposal = TRY(proposal_of(call, id));
  if (!proposal) return fail(Code::not_found, "there is no proposal {}", id);
  const ProposalStatus status = status_at(*proposal, committee, call.now());
  if (status != ProposalStatus::open || call.callee.is_static) return status;
  TRY(count(call, id, *proposal, committee));
  return proposal->status;
}

}  // namespace hanse::precompiled
