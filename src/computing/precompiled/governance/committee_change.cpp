// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/committee_change.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "base/released_wording.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/committee_plant.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kComputerGas = 5'000'000;

enum class Changed : std::uint8_t { committee, config, permissions };
Changed changed_by(const ProposedChange& change) {
  using enum ProposalType;
  const ProposalType type = change.type;
  if (type == governor || type == rates || type == vote_computer || type == threshold) return Changed::committee;
  return type == setting || type == node_weight || type == node_removal ? Changed::config : Changed::permissions;
}

// Applies the changes of one kind in order. If the proposal has several changes, an error names the failing one.
template <class Make>
Result<void> apply_each(Changes changes, Changed kind, const Make& make) {
  for (std::size_t i = 0; i < changes.size(); ++i) {
    if (changed_by(changes[i]) != kind) continue;
    Result<void> made = make(changes[i]);
    if (made) continue;
    if (changes.size() == 1) return made;
    return std::unexpected(wrap_error(made.error(), "change {}: {}", i + 1));
  }
  return {};
}

bool any_is(Changes changes, Changed kind) {
  return std::ranges::any_of(changes, [&](const ProposedChange& change) { return changed_by(change) == kind; });
}

Result<void> change_governor(Committee& committee, const ProposedChange& change) {
  const auto found = std::ranges::find(committee.governors, change.account, &Governor::account);
  const bool is_governor = found != committee.governors.end();
  if (change.weight == 0) {
    if (!is_governor) return fail(Code::refused, "{} is not a governor", to_hex0x(change.account));
    if (committee.governors.size() == 1) return fail(Code::refused, "cannot remove the last governor");
    committee.governors.erase(found);
    ++committee.change;
  } else if (is_governor) {
    found->weight = change.weight;
  } else {
    committee.governors.push_back({change.account, change.weight, ++committee.change});
  }
  return {};
}

// Applies a rules upgrade. It is proposed as the pseudo-governor kCommitteeRules, which all versions check identically.
Result<void> upgrade_rules(Committee& committee) {
  const Governor newest = committee.governors.back();
  if (newest.account != kCommitteeRules) return {};
  if (newest.weight < committee.rules)
    return fail(Code::refused, "the committee rules are at version {} and cannot be downgraded", committee.rules);
  committee.governors.pop_back();
  committee.rules = static_cast<std::uint8_t>(std::min(newest.weight, 127u));
  return {};
}

Result<void> change_computer(Call& call, Committee& committee, const Address& computer) {
  committee.vote_computer = computer == kCommittee ? Address{} : computer;  // Zero selects the rates.
  if (committee.vote_computer == Address{}) return {};
  const auto answer = TRY(call.ask(computer, "_committee()", {}, kComputerGas));
  if (answer.size() < 32 || address_in(U256::from_be(BytesView(answer).first(32))) != kCommittee)
    return fail(Code::refused, "vote computer {} uses a different committee; its _committee() must return {}",
                to_hex0x(computer), to_hex0x(kCommittee));
  std::vector<Address> all;
  all.reserve(committee.governors.size());
  for (const Governor& governor : committee.governors) all.push_back(governor.account);
  const auto status = TRY(ask_vote_computer(call, computer, all, {}));
  if (status == ProposalStatus::passed) return {};
  return fail(Code::refused, "vote computer {} must pass a proposal that all governors approve", to_hex0x(computer));
}

Result<void> change_threshold(Committee& committee, const ProposedChange& change) {
  const auto subject = subject_named(change.name);
  if (!subject) return fail(Code::refused, "unknown threshold subject \"{}\"", change.name.substr(0, 100));
  return set_threshold(committee, {*subject, change.rate});
}

Result<void> change_committee(Call& call, Committee& committee, const ProposedChange& change) {
  using enum ProposalType;
  if (change.type == vote_computer) return change_computer(call, committee, change.account);
  if (change.type == threshold) return change_threshold(committee, change);
  if (change.type == rates) committee.rates = {static_cast<std::uint8_t>(std::min(change.weight, 255u)), change.rate};
  else TRY(change_governor(committee, change));
  TRY(check_committee(committee));
  return change.type == governor && change.account == kCommitteeRules ? upgrade_rules(committee) : Result<void>();
}

// Returns the committee after the changes, or nothing if none of them affects it.
Result<std::optional<Committee>> changed_committee(Call& call, Changes changes) {
  if (!any_is(changes, Changed::committee)) return std::nullopt;
  auto committee = TRY(committee_of(call));
  const auto changed = apply_each(changes, Changed::committee, [&](const ProposedChange& change) -> Result<void> {
    const bool is_alone = changes.size() == 1;
    if (change.type == ProposalType::governor && change.account == kCommitteeRules && !is_alone)
      return fail(Code::refused, "upgrading the committee rules requires a separate proposal");
    if (change.type == ProposalType::vote_computer && !is_alone)  // The vote computer may read the new committee.
      TRY(set_committee(call, committee));
    return change_committee(call, committee, change);
  });
  return changed ? Result<std::optional<Committee>>(std::move(committee)) : pass(changed);
}

MemberRefusal change_member(GroupConfig& config, const ProposedChange& change) {
  const auto node = node_in(change.name);
  if (!node) return MemberRefusal::bad_node_id;
  if (change.type == ProposalType::node_removal) return remove_member(config, *node);
  if (change.adds && change.weight == 0) return add_observer(config, *node);
  const Sealer* sealer = sealer_of(config, *node);
  if (!change.adds && sealer == nullptr)
    return is_observer(config, *node) ? MemberRefusal::not_an_observer : MemberRefusal::no_such_node;
  if (change.weight > kSealerWeightMax) return MemberRefusal::bad_weight;
  return add_sealer(config, *node, change.weight, sealer && config.rotation ? sealer->term_weight : 0);
}

// Under rotation, changing the seat count or period needs two thirds. Values that a smaller majority set earlier must
// not take effect.
Result<void> check_seats(Call& call, Changes changes, const GroupConfig& before, const GroupConfig& next) {
  if (!next.rotation) return {};
  if (!call.config.rotation && before.rotation)
    return fail(Code::refused, "rotation was enabled in this block; vote again in a later block");
  for (const std::string_view key : {kSeatsKey, kPeriodKey})
    if (!before.rotation && setting_of(before, key) && std::ranges::count(changes, key, &ProposedChange::name) == 0)
      return fail(Code::refused, "{} was set earlier; include it in this proposal to confirm its value", key);
  if (before.rotation) return {};
  const Sealer heaviest = std::ranges::max(sealers_and_candidates(next), {}, &Sealer::weight);
  return check_weight_of(heaviest.node, before, next, call.committee_rules());
}

// Like changed_committee, for the configuration. Sealer weights are checked after all changes.
Result<std::optional<GroupConfig>> changed_config(Call& call, Changes changes) {
  if (!any_is(changes, Changed::config)) return std::nullopt;
  const auto before = TRY(planned_config(call));
  GroupConfig next = before;
  const auto changed = apply_each(changes, Changed::config, [&](const ProposedChange& change) -> Result<void> {
    if (change.type == ProposalType::setting) return change_setting(next, change.name, change.value, call.number + 1);
    const MemberRefusal refusal = change_member(next, change);
    if (refusal == MemberRefusal::none) return {};
    const Error reason = literal_error(Code::refused, text_of(refusal));
    return std::unexpected(wrap_error(reason, "{1} ({0})", static_cast<std::int64_t>(refusal)));
  });
  if (!changed) return pass(changed);
  TRY(check_seats(call, changes, before, next));
  const auto weights_checked = apply_each(changes, Changed::config, [&](const ProposedChange& change) -> Result<void> {
    const auto node = node_in(change.name);
    return change.type == ProposalType::node_weight ? check_weight_of(*node, before, next, call.committee_rules())
                                                    : Result<void>();
  });
  return weights_checked ? Result<std::optional<GroupConfig>>(std::move(next)) : pass(weights_checked);
}

Result<void> check_permission(Call& call, const ProposedChange& change) {
  using enum ProposalType;
  if (change.type == deploy_type) return check_deploy_rule(call, change.weight);
  if (change.type == administrator) return check_admin(call, change.contract, change.account);
  if (change.type == account_status) return check_account_status(call, change.account, change.weight);
  return {};
}

Result<std::int64_t> mint_coins(Call& call, const ProposedChange& change) {
  const auto amount = U256::from_decimal(change.value);
  if (!amount || amount->is_zero()) return fail(Code::refused, "the amount must be a positive decimal number of wei");
  TRY(call.add_balance(change.account, *amount));
  return 0;
}

Result<std::int64_t> change_permission(Call& call, const ProposedChange& change) {
  using enum ProposalType;
  if (change.type == mint) return mint_coins(call, change);
  if (change.type == deploy_type) return set_deploy_rule(call, change.weight);
  if (change.type == administrator) return set_admin(call, change.contract, change.account);
  if (change.type == account_status) return set_account_status(call, change.account, change.weight);
  return set_deploy_right(call, change.account, change.adds);
}

Result<void> change_permissions(Call& call, Changes changes) {
  return apply_each(changes, Changed::permissions, [&](const ProposedChange& change) -> Result<void> {
    const auto code = TRY(change_permission(call, change));
    return code == 0 ? Result<void>() : fail(Code::refused, "the change was rejected with code {}", code);
  });
}

}  // namespace

Result<void> check_changes(Call& call, Changes proposed) {
  std::vector<ProposedChange> changes(proposed.begin(), proposed.end());
  for (ProposedChange& change : changes)
    if (change.type == ProposalType::setting)
      change.value = std::string(confirmed_value(call, change.name, change.value));
  if (changes.size() > 1 || changes.front().type == ProposalType::mint) {
    TRY(call.rehearse([&] { return make_changes(call, changes); }));
    return {};
  }
  const auto committee = TRY(changed_committee(call, changes));
  const auto config = TRY(changed_config(call, changes));
  if (config) return check_plan(call, *config);
  return committee ? Result<void>() : check_permission(call, changes.front());
}

Result<std::int64_t> make_changes(Call& call, Changes changes) {
  if (PLANTED_IN_COMMITTEE(half_a_proposal)) changes = changes.first(1);
  const auto committee = TRY(changed_committee(call, changes));
  if (committee && committee->rules > kNewestCommitteeRules)
    return fail(Code::not_supported, "this node supports committee rules up to version {}; upgrade all nodes first",
                kNewestCommitteeRules);
  if (committee) TRY(set_committee(call, *committee));
  auto config = TRY(changed_config(call, changes));
  if (config) TRY(plan_config(call, std::move(*config)));
  if (changes.size() == 1 && !committee && !config) return change_permission(call, changes.front());
  TRY(change_permissions(call, changes));
  return 0;
}

Result<ProposalStatus> ask_vote_computer(Call& call, const Address& computer, std::span<const Address> agree,
                                         std::span<const Address> against) {
  const auto answer = TRY(call.ask(computer, "determineVoteResult(address[],address[])",
                                   {address_list(agree), address_list(against)}, kComputerGas));
  const U256 number = answer.size() < 32 ? U256() : U256::from_be(BytesView(answer).first(32));
  if (number == U256(1)) return ProposalStatus::open;
  if (number == U256(2)) return ProposalStatus::passed;
  if (number == U256(3)) return ProposalStatus::rejected;
  return fail(Code::refused, "vote computer {} returned {}; expected 1, 2 or 3", to_hex0x(computer),
              number.to_decimal());
}

}  // namespace hanse::precompiled
