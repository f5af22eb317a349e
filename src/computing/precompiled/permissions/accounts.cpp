// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// AccountManager lets governors freeze, unfreeze and abolish accounts. A permanent change needs a proposal, on which
// each governor votes by making the same request here.
#include <algorithm>

#include "computing/precompiled/governance/committee_proposal.hpp"
#include "computing/precompiled/permissions/permissions.hpp"

namespace hanse::precompiled {
namespace {

// The return code of a request that needs more votes. Clients show it with the remark.
constexpr std::int64_t kUndecided = 1;

struct StatusRequest {
  Address account;
  AccountStatus status = AccountStatus::normal;
  bool needs_cosigners = false;  // The caller's governor needs more than one signer.
};

Period usual_period(const Call& call) { return {kVotingBlocks, call.is_timed() ? kVotingSeconds : 0}; }

struct OwnVote {
  std::uint64_t id = 0;
  bool is_complete = true;  // the governor agrees
};

Result<OwnVote> own_vote(Call& call, const StatusRequest& request, std::uint64_t id) {
  if (!request.needs_cosigners) return OwnVote{id};
  const auto committee = TRY(committee_of(call));
  const auto proposal = TRY(proposal_of(call, id));
  const Governor* governor = governor_for(committee, call.callee.from);
  const bool agrees = governor && opinions_on(*proposal, committee).at(governor->account) == Opinion::agrees;
  return OwnVote{id, agrees};
}

// Votes for the open proposal that matches the request, or creates one. Returns its ID.
Result<std::uint64_t> vote_for(Call& call, const StatusRequest& request) {
  ProposedChange change = status_change(request.account, static_cast<std::uint32_t>(request.status));
  auto last = last_proposal_for(call, change.type, request.account, change.name);
  if (!last) return last;
  const auto proposal = proposal_of(call, *last);
  const auto committee = committee_of(call);
  if (!proposal || !committee) return proposal ? pass(committee) : pass(proposal);
  if (!*proposal || status_at(**proposal, *committee, call.now()) != ProposalStatus::open)
    return propose(call, {std::move(change)}, usual_period(call));
  const bool has_voted = std::ranges::any_of((*proposal)->votes, [&](const CommitteeVote& vote) {
    return vote.voter() == call.callee.from && counts(vote, *committee);
  });
  if (has_voted) return last;
  TRY(vote(call, *last, true));
  return last;
}

Result<void> unfreeze(Call& call, const StatusRequest& request, const Permissions& before) {
  TRY(set_permissions(call, request.account,
                      {.frozen_until = before.frozen_until, .frozen_until_s = before.frozen_until_s}));
  return answer(call, 0);
}

// A single governor can freeze an account for one voting period. A longer freeze needs the committee's approval.
Result<void> decide(Call& call, const StatusRequest& request, const Permissions& before) {
  const auto id = TRY(vote_for(call, request));
  const auto own = TRY(own_vote(call, request, id));
  const auto after = TRY(permissions_of(call, request.account));
  if (after.status == request.status && after.frozen_until == 0) return answer(call, 0);
  if (!own.is_complete) {
    call.remark = fmt::format("proposal {} is open: more of this governor's signers must approve it", id);
    return answer(call, kUndecided);
  }
  if (request.status == AccountStatus::normal && before.frozen_until != 0) return unfreeze(call, request, before);
  const Deadline until = before.frozen_until == 0 ? usual_period(call).after(call.now()) : before.end_of_freeze();
  if (request.status != AccountStatus::frozen || until.has_passed(call.now())) {
    call.remark = fmt::format("proposal {} is open: more governors must approve it", id);
    return answer(call, kUndecided);
  }
  TRY(set_permissions(
      call, request.account,
      {.status = AccountStatus::frozen, .frozen_until = until.last_block, .frozen_until_s = until.time_s}));
  call.remark =
      until.is_timed()
          ? fmt::format("frozen until {}; to extend the freeze, more governors must approve proposal {}", until.text(),
                        id)
          : fmt::format("frozen until block {}; to extend the freeze, more governors must approve proposal {}",
                        until.last_block, id);
  return answer(call, 0);
}

// A governor's latest request counts: unfreezing takes back its votes to freeze and to abolish, and the reverse.
Result<void> retract_opposite_votes(Call& call, const StatusRequest& request) {
  if (!call.config.features.has(Feature::execution_v2)) return {};
  for (const AccountStatus status : {AccountStatus::normal, AccountStatus::frozen, AccountStatus::abolished}) {
    if ((status == AccountStatus::normal) == (request.status == AccountStatus::normal)) continue;
    const ProposedChange change = status_change(request.account, static_cast<std::uint32_t>(status));
    const auto id = TRY(last_proposal_for(call, change.type, request.account, change.name));
    if (id == 0) continue;
    TRY(retract_vote(call, id));
  }
  return {};
}

Result<void> change_status(Call& call, const StatusRequest& request) {
  TRY(retract_opposite_votes(call, request));
  const auto before = TRY(permissions_of(call, request.account));
  const bool is_confirmed = before.frozen_until == 0, is_lifted = request.status == AccountStatus::normal;
  if (before.status_at(call.now()) == request.status && (is_confirmed || is_lifted)) return answer(call, 0);
  if (is_confirmed || !is_lifted || request.needs_cosigners) return decide(call, request, before);
  return unfreeze(call, request, before);
}

Result<void> set_status(Call& call) {
  const auto word = call.arguments.number(), status = call.arguments.number();
  if (!word || !status) return pass(word ? status : word);
  const Address account = address_in(*word);
  const auto committee = committee_of(call);
  const auto target = governor_weight(call, account);
  if (!committee) return pass(committee);
  if (!target) return pass(target);
  const Governor* governor = governor_for(*committee, call.callee.from);
  if (governor == nullptr) return answer(call, kNotAuthorised);
  if (*target != 0 && !status->is_zero()) return fail(Code::refused, "Should not set governor's status.");
  const auto contract = TRY(is_contract(call, account));
  if (contract) return answer(call, kIsContract);
  const auto number =
      status->fits_u64() ? static_cast<std::uint32_t>(std::min<std::uint64_t>(status->limbs[0], 255)) : 255;
  TRY(check_account_status(call, account, number));
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): check_account_status() has checked the range.
  return change_status(call, {account, static_cast<AccountStatus>(number), governor->signers_needed > 1});
}

Result<void> get_status(Call& call) {
  const auto account = TRY(call.arguments.number());
  const auto permissions = TRY(permissions_of(call, address_in(account)));
  // A contract's status is reported by ContractAuth instead.
  const auto status = permissions.admin ? AccountStatus::normal : permissions.status_at(call.now());
  return answer(call, static_cast<std::int64_t>(status));
}

Result<void> zero(Call& call) { return answer(call, 0); }
Result<void> no_committee(Call&) { return fail(Code::refused, "Get committee failed."); }

constexpr Function kAccountsFunctions[] = {
    {"setAccountStatus(address,uint8)", 0, either<set_status, no_committee>, true},
    {"getAccountStatus(address)", 0, either<get_status, zero>},
};

}  // namespace

Contract account_manager() { return {built_in(0x10003), kAccountsFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
