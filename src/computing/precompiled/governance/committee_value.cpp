// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renders the value before and after a change. A proposal that changes nothing is rejected, and a passed proposal
// stores the previous value, so these strings are part of the state.
#include "base/hex.hpp"
#include "computing/precompiled/governance/committee_change.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

std::string text_of(const VotingRates& rates) { return fmt::format("{} % {} %", rates.voted, rates.agreed); }
std::string text_of_weight(std::uint64_t weight) { return std::to_string(weight); }

std::string value_in(const Committee& committee, const ProposedChange& change) {
  using enum ProposalType;
  if (change.type == rates) return text_of(committee.rates);
  if (change.type == vote_computer)
    return to_hex0x(committee.vote_computer == Address{} ? kCommittee : committee.vote_computer);
  if (change.type == threshold) {
    const auto subject = subject_named(change.name);
    return text_of_weight(subject ? threshold_of(committee, *subject) : 0);
  }
  if (change.account == kCommitteeRules) return text_of_weight(committee.rules);
  const Governor* found = governor_of(committee, change.account);
  return text_of_weight(found ? found->weight : 0);
}

// For a node, returns its weight, "0" for an observer, or an empty string for a non-member.
std::string value_in(GroupConfig config, const ProposedChange& change) {
  if (change.type == ProposalType::setting) {
    const auto setting = setting_of(config, change.name);
    return setting ? setting->value : std::string();
  }
  const auto node = node_in(change.name);
  if (!node) return {};
  if (const Sealer* sealer = sealer_of(config, *node)) return text_of_weight(sealer->weight);
  return is_observer(config, *node) ? text_of_weight(0) : std::string();
}

Result<std::string> deploy_right_of(Call& call, const Address& account) {
  const auto rule = TRY(deploy_rule(call));
  if (rule == AccessRule::none) return std::string();
  const auto right = call.row(kDeployRightTable, deploy_right_key(rule, account));
  return right ? Result<std::string>(text_of_weight(admits(rule, *right))) : pass(right);
}

Result<std::string> permission_of_change(Call& call, const ProposedChange& change) {
  using enum ProposalType;
  if (change.type == deploy_right) return deploy_right_of(call, change.account);
  if (change.type == deploy_type) {
    return text_of_weight(static_cast<std::uint64_t>(TRY(deploy_rule(call))));
  }
  const auto permissions = TRY(permissions_of(call, change.type == administrator ? change.contract : change.account));
  if (change.type == administrator) return to_hex0x(permissions.admin.value_or(Address{}));
  if (permissions.frozen_until != 0 && permissions.status != AccountStatus::normal)
    return permissions.end_of_freeze().is_timed() ? fmt::format("frozen until {}", permissions.end_of_freeze().text())
                                                  : fmt::format("frozen until block {}", permissions.frozen_until);
  return text_of_weight(static_cast<std::uint64_t>(permissions.status));
}

}  // namespace

Result<std::string> value_before(Call& call, const ProposedChange& change) {
  using enum ProposalType;
  switch (change.type) {
    case governor:
    case rates:
    case vote_computer:
    case threshold: {
      const auto committee = committee_of(call);
      return committee ? Result<std::string>(value_in(*committee, change)) : pass(committee);
    }
    case setting:
    case node_weight:
    case node_removal: {
      auto config = planned_config(call);
      return config ? Result<std::string>(value_in(std::move(*config), change)) : pass(config);
    }
    case mint:
      return std::string();
    default:
      return permission_of_change(call, change);
  }
}

std::string value_after(const ProposedChange& change) {
  using enum ProposalType;
  switch (change.type) {
    case rates:
      return text_of({static_cast<std::uint8_t>(change.weight), change.rate});
    case vote_computer:
      return to_hex0x(change.account == Address{} ? kCommittee : change.account);
    case threshold:
      return text_of_weight(change.rate);
    case deploy_right:
      return text_of_weight(change.adds);
    case administrator:
      return to_hex0x(change.account);
    case setting:
    case mint:
      return change.value;
    case node_removal:
      return {};
    default:
      return text_of_weight(change.weight);
  }
}

}  // namespace hanse::precompiled
