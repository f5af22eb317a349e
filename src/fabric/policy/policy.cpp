// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/policy/policy.hpp"

#include <algorithm>
#include <bitset>

#include "base/display/printable.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kPrincipalCountMax = 10'000;
constexpr std::size_t kLegacyCombinedCountMax = 16;  // in one principal, at all depths
constexpr std::size_t kCombinedCountMax = 1000;
constexpr unsigned kCombinedDepthMax = 17;
constexpr std::size_t kTextSizeMax = 1000;

// A principal that is malformed, is anonymous or has too many parts matches no identity.
Principal read_principal(const MspPrincipal& wire, std::size_t& combined_count, unsigned depth = 0) {
  Principal out{.kind = wire.kind};
  if (wire.kind == PrincipalKind::role) {
    const auto role = decode<MspRole>(wire.principal);
    if (role && static_cast<std::uint32_t>(role->role) < std::size(kRoleNames)) {
      out.msp_id = role->msp_id;
      out.role = role->role;
    }
  } else if (wire.kind == PrincipalKind::unit) {
    if (const auto unit = decode<OrganizationUnit>(wire.principal)) {
      out.msp_id = unit->msp_id;
      out.unit = {unit->unit, unit->certifiers};
    }
  } else if (wire.kind == PrincipalKind::identity) {
    const auto named = decode<SerializedIdentity>(wire.principal);
    if (const auto identity = named ? read_identity(named->msp_id, named->certificate) : pass(named)) {
      out.msp_id = identity->msp_id;
      out.fingerprint = identity->fingerprint;
      out.unit.name = identity->name;
    }
  } else if (wire.kind == PrincipalKind::anonymity) {
    const auto type = decode<NumberValue>(wire.principal);
    out.needs_fabric_rules = type && type->number == 0;  // NOMINAL
  } else if (wire.kind == PrincipalKind::combined) {
    const auto combined = decode<CombinedPrincipal>(wire.principal);
    if (combined) combined_count += combined->principals.size();
    out.needs_fabric_rules = combined_count > kLegacyCombinedCountMax;
    if (combined && combined_count <= kCombinedCountMax && depth < kCombinedDepthMax)
      for (const MspPrincipal& one : combined->principals)
        out.all.push_back(read_principal(one, combined_count, depth + 1));
  }
  return out;
}

Result<void> check_rule(const SignaturePolicy& rule, std::size_t principal_count) {
  if (rule.signed_by.has_value() == rule.n_out_of.has_value())
    return fail(Code::bad_config, "a rule must set exactly one of signed_by and n_out_of");
  if (rule.signed_by && static_cast<std::uint32_t>(*rule.signed_by) >= principal_count)
    return fail(Code::bad_config, "identity index out of range, requested {}, but identities length is {}",
                *rule.signed_by, principal_count);
  if (rule.n_out_of)
    for (const SignaturePolicy& below : rule.n_out_of->rules) TRY(check_rule(below, principal_count));
  return {};
}

// Greedy and in order, as in Fabric: a rule takes the first signer that fits, and all rules are tried even when enough
// are satisfied. A better search would accept transactions that other peers reject.
template <class Used>
bool assign_signers(const SignaturePolicy& rule, std::span<const Principal> principals,
                    std::span<const IdentityPtr> signers, Used& used) {
  if (rule.signed_by) {
    for (std::size_t i = 0; i < signers.size(); ++i)
      if (!used[i] && principals[*rule.signed_by].is(*signers[i])) {
        used[i] = true;
        return true;
      }
    return false;
  }
  std::int64_t count = 0;
  for (const SignaturePolicy& below : rule.n_out_of->rules)
    if (Used tried = used; assign_signers(below, principals, signers, tried)) {
      used = tried;
      ++count;
    }
  return count >= rule.n_out_of->n;
}

void visit_rules(const SignaturePolicy& rule, std::span<const Principal> principals,
                 const std::function<void(const Principal*)>& visit) {
  visit(rule.signed_by ? &principals[*rule.signed_by] : nullptr);
  if (rule.n_out_of)
    for (const SignaturePolicy& below : rule.n_out_of->rules) visit_rules(below, principals, visit);
}

std::string text_of(const Principal& principal) {
  if (principal.kind == PrincipalKind::combined) return "a combined principal";
  const std::string_view what = principal.kind == PrincipalKind::role ? kRoleNames[static_cast<int>(principal.role)]
                                                                      : std::string_view(principal.unit.name);
  return printable(fmt::format("'{:.200}.{:.200}'", principal.msp_id, what));
}

std::string gate_text(std::int64_t n, const auto& items, const auto& text_of_item) {
  if (n == 1 && items.size() == 1) return text_of_item(items.front());
  std::string text = n == 1 ? "OR(" : n == std::ssize(items) ? "AND(" : fmt::format("OutOf({}, ", n);
  for (const auto& item : items) {
    if (&item != &items.front()) text += ", ";
    if (text.size() > kTextSizeMax) return text + "…)";
    text += text_of_item(item);
  }
  return text + ")";
}

std::string text_of(const SignaturePolicy& rule, std::span<const Principal> principals) {
  if (rule.signed_by) return text_of(principals[*rule.signed_by]);
  return gate_text(rule.n_out_of->n, rule.n_out_of->rules,
                   [&](const SignaturePolicy& one) { return text_of(one, principals); });
}

}  // namespace

bool Principal::is(const Identity& identity) const {
  const bool follows_fabric = identity.rules == ValidationRules::fabric;
  if (needs_fabric_rules && !follows_fabric) return false;
  if (kind == PrincipalKind::anonymity) return needs_fabric_rules;  // NOMINAL matches every X.509 identity.
  if (kind == PrincipalKind::combined)
    return !all.empty() && std::ranges::all_of(all, [&](const Principal& one) { return one.is(identity); });
  if (identity.msp_id != msp_id) return false;
  // Under Fabric's rules, the MSP decides whether an invalid identity keeps a role.
  if (kind == PrincipalKind::role) return identity.has(role) && (identity.is_valid() || follows_fabric);
  if (!identity.is_valid()) return false;
  return kind == PrincipalKind::unit ? std::ranges::count(identity.units, unit) > 0
                                     : identity.fingerprint == fingerprint;
}

void Signers::add(IdentityPtr identity) {
  const auto is_same = [&](const IdentityPtr& one) {
    return one->fingerprint == identity->fingerprint && one->msp_id == identity->msp_id;
  };
  const bool counts = identity->rules == ValidationRules::fabric || (identity->is_valid() && all_.size() < kSignersMax);
  if (counts && std::ranges::none_of(all_, is_same)) all_.push_back(std::move(identity));
}

Result<Policy> Policy::from(const SignaturePolicyEnvelope& envelope) {
  if (envelope.version != 0) return fail(Code::bad_config, "unsupported signature policy version {}", envelope.version);
  if (!envelope.rule) return fail(Code::bad_config, "the signature policy has no rule");
  if (envelope.identities.size() > kPrincipalCountMax)
    return fail(Code::bad_config, "the signature policy has more than {} principals", kPrincipalCountMax);
  TRY(check_rule(*envelope.rule, envelope.identities.size()));
  Policy policy;
  policy.rule_ = envelope.rule;
  for (const MspPrincipal& principal : envelope.identities) {
    std::size_t combined_count = 0;
    policy.principals_.push_back(read_principal(principal, combined_count));
  }
  return policy;
}

Result<Policy> Policy::from(const ImplicitMetaPolicy& meta, std::vector<PolicyPtr> below) {
  if (meta.rule < kAny || meta.rule > kMajority)
    return fail(Code::bad_config, "unknown implicit policy rule {}", meta.rule);
  Policy policy;
  policy.sub_policy_ = meta.sub_policy;
  policy.threshold_ = std::min(below.size(), meta.rule == kAny   ? 1
                                             : meta.rule == kAll ? below.size()
                                                                 : below.size() / 2 + 1);
  policy.below_ = std::move(below);
  return policy;
}

std::size_t Policy::count_satisfied(const Signers& signers) const {
  std::size_t count = 0;
  for (const PolicyPtr& one : below_)
    if (count < threshold_ && one && one->is_satisfied_by(signers)) ++count;
  return count;
}

bool Policy::is_satisfied_by(const Signers& signers) const {
  if (!rule_) return count_satisfied(signers) >= threshold_;
  if (signers.all().size() > kSignersMax) {
    std::vector<bool> used(signers.all().size());
    return assign_signers(*rule_, principals_, signers.all(), used);
  }
  std::bitset<kSignersMax> used;  // Unlike a vector, it is copied without an allocation.
  return assign_signers(*rule_, principals_, signers.all(), used);
}

Result<void> Policy::check(const Signers& signers) const {
  if (is_satisfied_by(signers)) return {};
  if (rule_) return fail(Code::refused, "signature set did not satisfy policy");
  return fail(Code::refused,
              "implicit policy evaluation failed - {} sub-policies were satisfied, but this policy requires {} of the "
              "'{}' sub-policies to be satisfied",
              count_satisfied(signers), threshold_, sub_policy_);
}

void Policy::for_each_rule(const std::function<void(const Principal*)>& visit) const {
  if (rule_) visit_rules(*rule_, principals_, visit);
  for (const PolicyPtr& policy : below_)
    if (policy) policy->for_each_rule(visit);
}

std::string Policy::text() const {
  if (rule_) return text_of(*rule_, principals_);
  return gate_text(static_cast<std::int64_t>(threshold_), below_,
                   [](const PolicyPtr& one) { return one ? one->text() : "nobody"; });
}

MspPrincipal principal_of(const std::string& msp_id, Role role) {
  return {PrincipalKind::role, encode(MspRole{msp_id, role})};
}

SignaturePolicyEnvelope n_out_of(std::size_t n, std::vector<MspPrincipal> principals) {
  NOutOf gate{.n = static_cast<std::int32_t>(n)};
  for (std::int32_t i = 0; i < std::ssize(principals); ++i) gate.rules.push_back({.signed_by = i});
  return {0, SignaturePolicy{.n_out_of = std::move(gate)}, std::move(principals)};
}

}  // namespace hanse::fabric
