// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ChainGovernance on Hanse's committee. Members are governors, and operators are the accounts on the allow list for
// deployments. No call can do more than the same caller could through CommitteeManager and AccountManager.
#include <map>

#include "base/hex.hpp"
#include "computing/fisco2/json_rows.hpp"
#include "computing/fisco2/votes.hpp"
#include "computing/precompiled/permissions/permissions.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

using enum ProposalType;

ProposedChange weight_change(const Address& member, std::uint32_t weight) {
  return {.type = governor, .account = member, .weight = weight};
}

// A 2.x threshold must be exceeded, and a rate must be reached when rounded up, so they differ by one.
ProposedChange threshold_change(std::uint8_t rate) {
  return {.type = threshold, .name = std::string(name_of(Subject::committee)), .rate = rate};
}
std::int64_t threshold_for(std::uint8_t rate) { return std::max(rate, kTwoThirdsRate) - 1; }

Result<std::uint32_t> member_weight(Context& call, const Address& account) {
  const Committee committee = TRY(committee_of(call));
  const Governor* member = governor_of(committee, account);
  return member != nullptr ? member->weight : 0;
}

Result<void> change_member(Context& call, const Address& account, std::uint32_t weight, bool is_new) {
  const std::uint32_t before = TRY(member_weight(call, account));
  if (is_new && before != 0) return call.return_code(ReturnCode::member_exists, "the account is already a member");
  if (!is_new && before == 0) return call.return_code(ReturnCode::no_such_member, "the account is not a member");
  if (before == weight) return call.return_code(ReturnCode::unchanged, "the member already has this weight");
  return request_changes(call, {weight_change(account, weight)}, ReturnCode::not_a_member);
}

Result<void> grant_member(Context& call) { return change_member(call, TRY(next_account(call)), 1, true); }
Result<void> revoke_member(Context& call) { return change_member(call, TRY(next_account(call)), 0, false); }

Result<void> update_weight(Context& call) {
  const Address account = TRY(next_account(call));
  const U256 weight = TRY(call.arguments.number());
  if (weight.is_zero() || weight > U256(kGovernorWeightMax))
    return fail(Code::refused, "a weight must be between 1 and {}", kGovernorWeightMax);
  return change_member(call, account, static_cast<std::uint32_t>(weight.limbs[0]), false);
}

Result<void> query_weight(Context& call) {
  const std::uint32_t weight = TRY(member_weight(call, TRY(next_account(call))));
  if (weight != 0) return set_results(call, {U256(1), U256(weight)});
  return set_results(call, {U256(), abi::signed_number(std::to_underlying(ReturnCode::no_such_member))});
}

Result<std::int64_t> current_threshold(Context& call) {
  return threshold_for(threshold_of(TRY(committee_of(call)), Subject::committee));
}

Result<void> query_threshold(Context& call) { return answer(call, TRY(current_threshold(call))); }

Result<void> update_threshold(Context& call) {
  const U256 wanted = TRY(call.arguments.number());
  if (wanted < U256(kTwoThirdsRate - 1U) || wanted > U256(99))
    return call.return_code(ReturnCode::invalid_threshold,
                            "changing the committee needs two thirds, so the threshold must be between 66 and 99");
  const auto rate = static_cast<std::uint8_t>(wanted.limbs[0] + 1);
  if (threshold_for(rate) == TRY(current_threshold(call)))
    return call.return_code(ReturnCode::unchanged, "the threshold already has this value");
  return request_changes(call, {threshold_change(rate)}, ReturnCode::not_a_member);
}

// Returns the votes in favour of the open proposal on the subject of `subject`. `describe` returns the name of the list
// and the proposed value, which may be empty.
Result<void> query_votes(Context& call, const ProposedChange& subject, const auto& describe) {
  const auto proposal = TRY(find_open_proposal(call, subject));
  if (!proposal) return set_results(call, {std::string_view("null")});
  const std::vector<ProposedChange> changes = proposal->changes();
  const auto change = std::ranges::find_if(changes, [&](const ProposedChange& one) {
    return one.type == subject.type && one.account == subject.account && one.name == subject.name;
  });
  const auto [list, target] = describe(change != changes.end() ? *change : subject);
  const Committee committee = TRY(committee_of(call));
  JsonRows votes;
  for (const Address& voter : voters_on(*proposal, committee).agree) {
    std::vector<Field> fields{{"block_limit", std::to_string(proposal->deadline)}, {"voter", to_hex0x(voter)}};
    if (!target.empty()) fields.push_back({"target", target});
    votes.add(fields);
  }
  return set_results(call, {fmt::format(R"({{"{}":{}}})", list, votes.finish())});
}

Result<void> query_member_votes(Context& call) {
  const Address account = TRY(next_account(call));
  const bool is_member = TRY(member_weight(call, account)) != 0;
  return query_votes(call, weight_change(account, 0), [=](const ProposedChange& change) {
    if (is_member && change.weight != 0) return std::pair("update_weight", std::to_string(change.weight));
    return std::pair(is_member ? "revoke" : "grant", std::string());
  });
}

Result<void> query_threshold_votes(Context& call) {
  return query_votes(call, threshold_change(0), [](const ProposedChange& change) {
    return std::pair(fmt::format("0.{}0000", threshold_for(change.rate)), std::string());
  });
}

// Returns the first block in which the latest passed change of this type applied, for each account that it named. Only
// proposals grant deploy rights, and the state has no other list of them.
Result<std::map<Address, BlockNumber>> changed_accounts(Context& call, ProposalType type) {
  std::map<Address, BlockNumber> accounts;
  const std::uint64_t count = TRY(proposal_count(call));
  for (std::uint64_t id = 1; id <= count; ++id) {
    const auto proposal = TRY(proposal_of(call, id));
    if (!proposal || proposal->status != ProposalStatus::passed) continue;
    for (const ProposedChange& change : proposal->changes())
      if (change.type == type) accounts[change.account] = std::max(accounts[change.account], proposal->decided + 1);
  }
  return accounts;
}

void add_account(JsonRows& json, const Address& account, BlockNumber since) {
  json.add({{"address", to_hex0x(account)}, {"enable_num", std::to_string(since)}});
}

Result<void> list_members(Context& call) {
  auto since = TRY(changed_accounts(call, governor));
  const Committee committee = TRY(committee_of(call));
  JsonRows json;
  for (const Governor& member : committee.governors) add_account(json, member.account, since[member.account]);
  return set_results(call, {json.finish()});
}

Result<bool> is_operator(Context& call, const Address& account) {
  if (TRY(deploy_rule(call)) != AccessRule::allow_list) return false;
  const auto right = TRY(call.row(kDeployRightTable, deploy_right_key(AccessRule::allow_list, account)));
  return admits(AccessRule::allow_list, right);
}

// The first operator also turns the allow list on. It stays on when the last one leaves.
template <bool grants>
Result<void> change_operator(Context& call) {
  const Address account = TRY(next_account(call));
  if (TRY(is_operator(call, account)) == grants)
    return grants ? call.return_code(ReturnCode::operator_exists, "the account is already an operator")
                  : call.return_code(ReturnCode::no_such_operator, "the account is not an operator");
  std::vector<ProposedChange> changes;
  if (TRY(deploy_rule(call)) != AccessRule::allow_list)
    changes.push_back({.type = deploy_type, .weight = std::to_underlying(AccessRule::allow_list)});
  changes.push_back({.type = deploy_right, .account = account, .adds = grants});
  return request_changes(call, changes, ReturnCode::not_a_member);
}

Result<void> list_operators(Context& call) {
  const auto accounts = TRY(changed_accounts(call, deploy_right));
  JsonRows json;
  for (const auto& [account, since] : accounts)
    if (TRY(is_operator(call, account))) add_account(json, account, since);
  return set_results(call, {json.finish()});
}

// A freeze that only some members have requested ends by itself, so others can still vote for it.
template <AccountStatus status>
Result<void> change_account(Context& call) {
  const Address account = TRY(next_account(call));
  if (TRY(is_contract(call, account))) return call.return_code(ReturnCode::not_an_account, "this is a contract");
  if (TRY(governor_weight(call, call.callee.from)) == 0)
    return call.return_code(ReturnCode::permission_denied, "only a committee member can request this");
  const Permissions before = TRY(permissions_of(call, account));
  if (status == AccountStatus::normal && before.status_at(call.now()) == status)
    return call.return_code(ReturnCode::account_available, "the account is not frozen");
  if (status == AccountStatus::frozen && before.status == status && before.frozen_until == 0)
    return call.return_code(ReturnCode::account_frozen, "the account is already frozen");
  const bool is_done = TRY(run_function(call, account_manager(), "setAccountStatus(address,uint8)",
                                        {U256::from_be(account), U256(std::to_underlying(status))}));
  return answer(call, is_done ? 1 : 0);
}

// Clients compare these results with those of 2.x.
Result<void> get_account_status(Context& call) {
  const Address account = TRY(next_account(call));
  std::string_view status = "The account is available.";
  if (TRY(is_contract(call, account))) status = "This is not a account address.";
  else if (TRY(permissions_of(call, account)).status_at(call.now()) != AccountStatus::normal)
    status = "The account has been frozen. You can use this account after unfreezing it.";
  return set_results(call, {status});
}

}  // namespace

Methods chain_governance_methods() {
  return {
      {"grantCommitteeMember(address)", Access::write, grant_member},
      {"revokeCommitteeMember(address)", Access::write, revoke_member},
      {"updateCommitteeMemberWeight(address,int256)", Access::write, update_weight},
      {"updateThreshold(int256)", Access::write, update_threshold},
      {"listCommitteeMembers()", Access::read, list_members},
      {"queryCommitteeMemberWeight(address)", Access::read, query_weight},
      {"queryThreshold()", Access::read, query_threshold},
      {"queryVotesOfMember(address)", Access::read, query_member_votes},
      {"queryVotesOfThreshold()", Access::read, query_threshold_votes},
      {"grantOperator(address)", Access::write, change_operator<true>},
      {"revokeOperator(address)", Access::write, change_operator<false>},
      {"listOperators()", Access::read, list_operators},
      {"freezeAccount(address)", Access::write, change_account<AccountStatus::frozen>},
      {"unfreezeAccount(address)", Access::write, change_account<AccountStatus::normal>},
      {"getAccountStatus(address)", Access::read, get_account_status},
  };
}

}  // namespace hanse::precompiled::fisco2
