// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/rules.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "base/lower_case.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kNameBytesMax = 255, kAffiliationBytesMax = 1024, kAffiliationDepthMax = 32;

bool is_name(std::string_view text) { return !text.empty() && text.size() <= kNameBytesMax && printable(text) == text; }

std::string_view value_of(const Attributes& attributes, std::string_view name) {
  const Attribute* const found = find_attribute(attributes, name);
  return found != nullptr ? std::string_view(found->value) : "";
}

// Types are compared without regard to case.
bool lists_types(std::string_view list, std::string_view wanted) {
  const auto listed = split_list(in_lower_case(list));
  const auto is_listed = [&](const std::string& type) { return std::ranges::count(listed, type) > 0; };
  return is_listed("*") || std::ranges::all_of(split_list(in_lower_case(wanted)), is_listed);
}

Result<void> check_may_name(const Identity& registrar, std::string_view name) {
  for (std::string_view pattern : split_list(value_of(registrar.attributes, kRegistrarAttributes))) {
    const bool is_prefix = pattern.ends_with('*');
    while (pattern.ends_with('*')) pattern.remove_suffix(1);
    if (is_prefix ? name.starts_with(pattern) : name == pattern) return {};
  }
  return reject(kUnauthorized, "{} of '{}' does not cover '{}'", kRegistrarAttributes, registrar.id, name);
}

bool is_role(std::string_view unit) {
  return unit == "client" || unit == "admin" || unit == "peer" || unit == "orderer";
}

// A registrar can pass on only the powers that it has.
Result<void> check_may_grant(const Identity& registrar, const Attribute& granted, const Attributes& result) {
  const std::string& name = granted.name;
  if (name == kRevoker || name == kIntermediateCa || name == kGenerateCrl || name == kAffiliationManager) {
    if (!granted.value.empty() && !parse_flag(granted.value))
      return reject(kUnauthorized, "{} must be true or false", name);
    return check_power(registrar, name);
  }
  if (name == kHosts)  // A registrar of nodes can obtain any host name.
    return check_manages_type(registrar, "orderer") ? Result<void>() : check_manages_type(registrar, "peer");
  if (name != kRoles && name != kDelegateRoles && name != kRegistrarAttributes)
    return reject(kUnauthorized, "the attribute '{}' is reserved", name);
  const Attribute* const own = find_attribute(registrar.attributes, name);
  if (own == nullptr) return reject(kUnauthorized, "'{}' does not have {}", registrar.id, name);
  if (name == kRegistrarAttributes) {
    for (const std::string& item : split_list(granted.value)) {
      TRY(check_may_name(registrar, item));
      if (item.starts_with("hf.") && find_attribute(result, item) == nullptr)
        return reject(kUnauthorized, "{} lists {}, which the identity does not have", name, item);
    }
    return {};
  }
  if (!lists_types(own->value, granted.value))
    return reject(kUnauthorized, "{} lists types that the registrar '{}' cannot grant", name, registrar.id);
  if (name == kDelegateRoles && !lists_types(value_of(result, kRoles), granted.value))
    return reject(kUnauthorized, "{} lists types that are not in {}", name, kRoles);
  return {};
}

}  // namespace

std::optional<bool> parse_flag(std::string_view text) {
  const std::string lower = in_lower_case(text);
  if (lower == "1" || lower == "t" || lower == "true") return true;
  if (lower == "0" || lower == "f" || lower == "false") return false;
  return std::nullopt;
}

std::string normalise_hex(std::string_view text) {
  std::string digits = in_lower_case(text);
  std::erase(digits, ':');
  digits.erase(0, digits.find_first_not_of('0'));
  return digits;
}

std::int64_t revocation_reason(std::string_view name) {
  // The index is the code. Code 7 is not assigned.
  constexpr std::array<std::string_view, 11> kNames{"",
                                                    "keycompromise",
                                                    "cacompromise",
                                                    "affiliationchanged",
                                                    "superseded",
                                                    "cessationofoperation",
                                                    "certificatehold",
                                                    "",
                                                    "removefromcrl",
                                                    "privilegewithdrawn",
                                                    "aacompromise"};
  const auto* const found = std::ranges::find(kNames, in_lower_case(name));
  return found == kNames.end() ? 0 : found - kNames.begin();
}

const Attribute* find_attribute(const Attributes& attributes, std::string_view name) {
  const auto found = std::ranges::find(attributes, name, &Attribute::name);
  return found == attributes.end() ? nullptr : &*found;
}

void set_attribute(Attributes& attributes, Attribute attribute) {
  const auto found = std::ranges::find(attributes, attribute.name, &Attribute::name);
  if (found == attributes.end()) attributes.push_back(std::move(attribute));
  else *found = std::move(attribute);
}

void change_attributes(Attributes& attributes, const Attributes& changes) {
  for (const Attribute& change : changes) {
    if (change.value.empty()) std::erase_if(attributes, [&](const Attribute& one) { return one.name == change.name; });
    else set_attribute(attributes, change);
  }
}

Identity administrator(const std::string& id) {
  Identity identity{id, "client", ""};
  for (const std::string_view name : {kRoles, kDelegateRoles, kRegistrarAttributes})
    identity.attributes.push_back({std::string(name), "*"});
  for (const std::string_view name : {kRevoker, kIntermediateCa, kGenerateCrl, kAffiliationManager})
    identity.attributes.push_back({std::string(name), "1"});
  return identity;
}

bool is_within(std::string_view affiliation, std::string_view scope) {
  return scope.empty() || affiliation == scope || (affiliation.starts_with(scope) && affiliation[scope.size()] == '.');
}

Result<void> check_affiliation_name(std::string_view name, Reason reason) {
  const auto parts = split(name, '.');
  if (parts.empty() || parts.size() > kAffiliationDepthMax || name.size() > kAffiliationBytesMax ||
      !std::ranges::all_of(parts, is_name))
    return reject(reason, "An affiliation must be 1 to {} names separated by dots, and at most {} bytes long",
                  kAffiliationDepthMax, kAffiliationBytesMax);
  return {};
}

Result<void> check_identity_fields(const Identity& identity, Reason reason) {
  if (!is_name(identity.id) || !is_name(identity.type))
    return reject(reason, "An ID and a type must be 1 to {} bytes of printable text", kNameBytesMax);
  std::size_t size = 0;
  for (const Attribute& one : identity.attributes) {
    if (!is_name(one.name))
      return reject(reason, "An attribute name must be 1 to {} bytes of printable text", kNameBytesMax);
    size += one.name.size() + one.value.size();
  }
  if (size > kAttributeBytesMax)
    return reject(reason, "The attributes of an identity are limited to {} bytes", kAttributeBytesMax);
  return {};
}

Result<void> check_power(const Identity& caller, std::string_view flag_attribute) {
  if (parse_flag(value_of(caller.attributes, flag_attribute)).value_or(false)) return {};
  return reject(kUnauthorized, "'{}' does not have {}", caller.id, flag_attribute);
}

Result<void> check_scope(const Identity& caller, std::string_view affiliation) {
  if (is_within(affiliation, caller.affiliation)) return {};
  return reject(kUnauthorized, "'{}' is outside the affiliation of '{}'", affiliation, caller.id);
}

Result<std::vector<std::string>> managed_types(const Identity& caller) {
  auto types = split_list(in_lower_case(value_of(caller.attributes, kRoles)));
  if (types.empty()) return reject(kUnauthorized, "'{}' is not a registrar", caller.id);
  if (std::ranges::count(types, "*") > 0) types.clear();
  return types;
}

Result<void> check_manages_type(const Identity& caller, std::string_view type) {
  const auto types = TRY(managed_types(caller));
  if (types.empty() || std::ranges::count(types, type.empty() ? "client" : in_lower_case(type)) > 0) return {};
  return reject(kUnauthorized, "{} of '{}' does not list '{}'", kRoles, caller.id, type);
}

Result<void> check_manages(const Identity& caller, const Identity& other) {
  TRY(check_scope(caller, other.affiliation));
  return check_manages_type(caller, other.type);
}

Result<void> check_may_set(const Identity& registrar, const Attributes& changes, const Attributes& existing) {
  Attributes result = existing;
  change_attributes(result, changes);
  for (const Attribute& change : changes) {
    TRY(check_may_name(registrar, change.name));
    if (change.name.starts_with("hf.")) TRY(check_may_grant(registrar, change, result));
  }
  return {};
}

Result<void> check_may_set_secret(const Identity& registrar, const Identity& other) {
  for (const Attribute& one : other.attributes) {
    const bool is_power = one.name == kIntermediateCa
                              ? parse_flag(one.value).value_or(false)
                              : (one.name == kRoles || one.name == kHosts) && !one.value.empty();
    if (is_power) TRY(check_may_grant(registrar, one, other.attributes));
  }
  return {};
}

bool may_use_host(const Identity& identity, std::string_view host) {
  const auto listed = split_list(in_lower_case(value_of(identity.attributes, kHosts)));
  if (!listed.empty()) return std::ranges::count(listed, in_lower_case(host)) > 0;
  const std::string type = in_lower_case(identity.type);
  return type == "peer" || type == "orderer";
}

// NodeOUs reject a certificate with two roles, so only a type that is not a role leaves room for another.
Result<std::vector<std::string>> units_of(const Identity& identity) {
  std::vector<std::string> units = split(identity.affiliation, '.');
  for (const std::string& unit : units)
    if (!is_role(identity.type) && is_role(unit) && unit != "client")
      return reject(kCannotIssue, "The affiliation would give '{}' the role {}; change its type or affiliation",
                    identity.id, unit);
  units.insert(units.begin(), identity.type);
  return units;
}

Result<std::int64_t> enrollment_limit(std::int64_t requested, std::int64_t ca_limit) {
  if (requested < kUnlimited)
    return reject(kBadEnrollmentLimit, "Max enrollment in registration request may not be less than -1, but was {}",
                  requested);
  if (ca_limit == 0) return reject(kBadEnrollmentLimit, "Registration is disabled");
  if (requested == 0) return ca_limit;
  if (ca_limit == kUnlimited) return requested;
  if (requested == kUnlimited)
    return reject(kBadEnrollmentLimit, "Registration for infinite enrollments is not allowed");
  if (requested > ca_limit)
    return reject(kBadEnrollmentLimit, "Requested enrollments ({}) exceeds maximum allowable enrollments ({})",
                  requested, ca_limit);
  return requested;
}

Result<void> check_may_enroll(const Identity& identity, std::int64_t ca_limit) {
  if (identity.is_revoked) return reject(kUnauthenticated, "'{}' is revoked", identity.id);
  for (const std::int64_t limit : {identity.max_enrollments, ca_limit})
    if (limit != kUnlimited && identity.enrollments >= limit)
      return reject(kUnauthenticated, "'{}' has reached its limit of {} enrolment(s)", identity.id, limit);
  return {};
}

Result<std::optional<Attributes>> select_attributes(const Identity& identity,
                                                    const std::optional<std::vector<AttributeRequest>>& requests) {
  Attributes selected;
  if (!requests) {
    std::ranges::copy_if(identity.attributes, std::back_inserter(selected), &Attribute::is_default);
    return selected.empty() ? std::nullopt : std::optional(selected);
  }
  std::vector<std::string> missing;
  for (const AttributeRequest& request : *requests) {
    if (const Attribute* const found = find_attribute(identity.attributes, request.name))
      set_attribute(selected, *found);
    else if (!request.is_optional) missing.push_back(request.name);
  }
  if (missing.empty()) return std::optional(selected);
  return reject(kCannotIssue,
                "Failed to find requested attributes: The following required attributes are missing: [{}]",
                fmt::join(missing, " "));
}

}  // namespace hanse::fabric::ca
