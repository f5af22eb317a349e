// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Committee and ProposalManager report the governors and each proposal's outcome. On FISCO BCOS only CommitteeManager
// may call their mutating functions, so here those functions always revert.
#include <algorithm>

#include "computing/precompiled/governance/committee_record.hpp"
#include "computing/precompiled/governance/configuration.hpp"

namespace hanse::precompiled {
namespace {

U256 address_word(const Address& address) { return U256::from_be(address); }
U256 address_word(std::uint64_t number) { return U256(number); }

template <class Items, class Member>
abi::Tail words(const Items& items, Member member) {
  return list_of(items, [&](const auto& item) { return address_word(item.*member); });
}

// Returns to the caller the number that `read` derives from the committee.
template <class Read>
Result<void> of_committee(Call& call, const Read& read) {
  const auto committee = committee_of(call);
  return committee ? set_results(call, {address_word(read(*committee))}) : pass(committee);
}

Result<void> get_info(Call& call) {
  const auto committee = TRY(committee_of(call));
  const auto& [voted, agreed] = committee.rates;
  return set_results(call,
                     {address_word(std::uint64_t{voted}), address_word(std::uint64_t{agreed}),
                      words(committee.governors, &Governor::account), words(committee.governors, &Governor::weight)});
}

Result<void> get_weight(Call& call) {
  const auto account = TRY(call.arguments.number());
  return of_committee(call, [&](const Committee& committee) -> std::uint64_t {
    const Address address = address_in(account);
    if (address == kCommitteeRules && committee.rules > 0) return committee.rules;
    const Governor* governor = governor_of(committee, address);
    return governor ? governor->weight : 0;
  });
}

Result<std::vector<Address>> addresses_in(Call& call) {
  auto list = TRY(call.list(call.arguments));
  std::vector<Address> addresses;
  addresses.reserve(list.size);
  for (std::size_t i = 0; i < list.size; ++i) {
    const auto address = TRY(list.items.number());
    addresses.push_back(address_in(address));
  }
  return addresses;
}

std::uint64_t weight_of_all(const Committee& committee, const std::vector<Address>& accounts) {
  std::uint64_t sum = 0;
  for (const Governor& governor : committee.governors)
    if (std::ranges::find(accounts, governor.account) != accounts.end()) sum += governor.weight;
  return sum;
}

Result<void> get_weights(Call& call) {
  const auto accounts = TRY(addresses_in(call));
  return of_committee(call, [&](const Committee& committee) { return weight_of_all(committee, accounts); });
}

// Applies the voting rates as for a proposal that does not need two thirds.
Result<void> determine_vote_result(Call& call) {
  const auto agree = addresses_in(call), against = addresses_in(call);
  if (!agree || !against) return pass(agree ? against : agree);
  return of_committee(call, [&](const Committee& committee) {
    const std::uint64_t agreed = weight_of_all(committee, *agree);
    const Tally tally{agreed, agreed + weight_of_all(committee, *against), weight_of(committee)};
    const ProposedChange anything;
    return static_cast<std::uint64_t>(
        decision_of(requirement_of(std::span(&anything, 1), committee, committee.rates), tally));
  });
}

Result<void> get_all_weight(Call& call) { return of_committee(call, weight_of); }
Result<void> get_voted_rate(Call& call) {
  return of_committee(call, [](const Committee& committee) { return std::uint64_t{committee.rates.voted}; });
}
Result<void> get_agreed_rate(Call& call) {
  return of_committee(call, [](const Committee& committee) { return std::uint64_t{committee.rates.agreed}; });
}

Result<void> get_owner(Call& call) { return set_results(call, {address_word(kCommitteeManager)}); }
Result<void> is_owner(Call& call) {
  const auto account = TRY(call.arguments.number());
  const Address address = address_in(account);
  return answer(call, address == kCommitteeManager || address == call.callee.to);
}
Result<void> only_by_proposal(Call&) {
  return fail(Code::refused, "this change requires a committee proposal; submit one to CommitteeManager");
}

// A proposal as clients see it. All fields are zero for an unknown ID.
struct ProposalView {
  CommitteeProposal proposal;
  ProposalStatus status = ProposalStatus::unknown;
  Voters voters;
};

// Rules 0 did not record which votes counted, so all votes are shown.
Voters voters_shown(const CommitteeProposal& proposal, ProposalStatus status, const Committee& committee) {
  const bool is_undecided = proposal.status == ProposalStatus::open && committee.rules > 0;
  if (status == ProposalStatus::open || is_undecided || proposal.decided != 0) return voters_on(proposal, committee);
  Voters voters;
  for (const CommitteeVote& vote : proposal.votes)
    (vote.agrees ? voters.agree : voters.against).push_back(vote.governor);
  return voters;
}

Result<ProposalView> view_proposal(Call& call, const Committee& committee, std::uint64_t id) {
  auto proposal = TRY(proposal_of(call, id));
  if (!proposal) return ProposalView{};
  const ProposalStatus status = status_at(*proposal, committee, call.now());
  Voters voters = voters_shown(*proposal, status, committee);
  return ProposalView{std::move(*proposal), status, std::move(voters)};
}
Result<ProposalView> view_requested_proposal(Call& call) {
  const auto id = TRY(call.arguments.number());
  const auto committee = committee_of(call);
  return committee ? view_proposal(call, *committee, id.fits_u64() ? id.limbs[0] : 0) : pass(committee);
}

std::vector<abi::Value> first_fields(const ProposalView& view) {
  const CommitteeProposal& proposal = view.proposal;
  const auto [type, resource] = shown_change(proposal);
  return {address_word(resource), address_word(proposal.proposer), address_word(static_cast<std::uint64_t>(type)),
          address_word(static_cast<std::uint64_t>(proposal.deadline)),
          address_word(static_cast<std::uint64_t>(view.status))};
}

std::vector<abi::Value> all_fields(const ProposalView& view) {
  std::vector<abi::Value> fields = first_fields(view);
  fields.emplace_back(address_list(view.voters.agree));
  fields.emplace_back(address_list(view.voters.against));
  return fields;
}

template <std::vector<abi::Value> (*fields)(const ProposalView&)>
Result<void> get_proposal(Call& call) {
  const auto view = TRY(view_requested_proposal(call));
  call.results = abi::encode(fields(view));
  return {};
}

Result<void> get_proposals(Call& call) {
  const auto from = call.arguments.number(), to = call.arguments.number();
  if (!from || !to) return pass(from ? to : from);
  const auto count = TRY(proposal_count(call));
  if (*from > U256(count))
    return fail(Code::not_found, "the first ID is out of range: the proposal count is {}", count);
  if (*from > *to) return fail(Code::refused, "the first id is greater than the last");
  const auto committee = TRY(committee_of(call));
  std::vector<abi::Value> list;
  for (std::uint64_t id = std::max<std::uint64_t>(from->limbs[0], 1); id <= count && U256(id) <= *to; ++id) {
    const auto view = TRY(view_proposal(call, committee, id));
    list.emplace_back(abi::Tail{abi::encode(all_fields(view))});
  }
  return set_results(call, {abi::list(list)});
}

Result<void> get_status(Call& call) {
  const auto view = view_requested_proposal(call);
  return view ? answer(call, static_cast<std::int64_t>(view->status)) : pass(view);
}

// Returns 0 for a proposal that expires after a number of blocks.
Result<void> get_expiry(Call& call) {
  if (!call.is_timed()) return no_such_function();
  return answer(call, TRY(view_requested_proposal(call)).proposal.deadline_s);
}

Result<void> refresh_status(Call& call) {
  const auto id = TRY(call.arguments.number());
  return answer(call, static_cast<std::int64_t>(TRY(settle(call, id.fits_u64() ? id.limbs[0] : 0))));
}

Result<void> get_count(Call& call) {
  const auto count = proposal_count(call);
  return count ? set_results(call, {address_word(*count)}) : pass(count);
}

Result<void> get_last_id(Call& call) {
  const auto type = call.arguments.number(), resource = call.arguments.number();
  if (!type || !resource) return pass(type ? resource : type);
  const auto id = last_proposal_for(call, static_cast<ProposalType>(type->limbs[0]), address_in(*resource));
  return id ? set_results(call, {address_word(*id)}) : pass(id);
}

Result<void> get_vote_computer(Call& call) {
  const auto committee = TRY(committee_of(call));
  return set_results(call, {address_word(committee.vote_computer == Address{} ? kCommittee : committee.vote_computer)});
}

// Returns a proposal's first change. FISCO BCOS has no such function.
Result<void> get_change(Call& call) {
  const auto view = TRY(view_requested_proposal(call));
  call.results = abi::encode(members_of(view.proposal.change));
  return {};
}

constexpr Function kCommitteeViewFunctions[] = {
    {"getCommitteeInfo()", 0, get_info},
    {"getWeight(address)", 0, get_weight},
    {"getWeights()", 0, get_all_weight},
    {"getWeights(address[])", 0, get_weights},
    {"isGovernor(address)", 0, answer_is_governor},
    {"_participatesRate()", 0, get_voted_rate},
    {"_winRate()", 0, get_agreed_rate},
    {"determineVoteResult(address[],address[])", 0, determine_vote_result},
    {"getThresholds()", 0, get_thresholds, false, false, 1},
    {"getSigners()", 0, get_signers, false, false, 1},
    {"_owner()", 0, get_owner},
    {"auth(address)", 0, is_owner},
    {"setWeight(address,uint32)", 0, only_by_proposal},
    {"setRate(uint8,uint8)", 0, only_by_proposal},
    {"setOwner(address)", 0, only_by_proposal},
};
constexpr Function kProposalFunctions[] = {
    {"getProposalInfo(uint256)", 0, get_proposal<all_fields>},
    {"getProposalInfoList(uint256,uint256)", 0, get_proposals},
    {"getProposalChange(uint256)", 0, get_change},
    {"getProposalRecord(uint256)", 0, get_record, false, false, 1},
    {"getProposalExpiry(uint256)", 0, get_expiry, false, true},
    {"getProposalStatus(uint256)", 0, get_status},
    {"refreshProposalStatus(uint256)", 0, refresh_status},
    {"getIdByTypeAndResourceId(uint8,address)", 0, get_last_id},
    {"_proposalCount()", 0, get_count},
    {"_proposals(uint256)", 0, get_proposal<first_fields>},
    {"_proposalIndex(uint8,address)", 0, get_last_id},
    {"_voteComputer()", 0, get_vote_computer},
    {"_owner()", 0, get_owner},
    {"auth(address)", 0, is_owner},
    {"create(address,uint8,address,uint256)", 0, only_by_proposal},
    {"vote(uint256,bool,address)", 0, only_by_proposal},
    {"revoke(uint256,address)", 0, only_by_proposal},
    {"setVoteComputer(address)", 0, only_by_proposal},
    {"setOwner(address)", 0, only_by_proposal},
};

}  // namespace

Contract committee_info() { return {kCommittee, kCommitteeViewFunctions, Feature::governance, kConfigMeeting}; }
Contract proposal_manager() { return {kProposalManager, kProposalFunctions, Feature::governance, kConfigMeeting}; }

}  // namespace hanse::precompiled
