// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/policy.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <cctype>

namespace hanse::auth {
namespace {

std::string_view role_name(const RolePtr& role) { return role ? std::string_view(role->name) : "none"; }

// Returns the keys of the policy file whose condition is true.
std::string keys_where(std::initializer_list<std::pair<std::string_view, bool>> keys) {
  std::vector<std::string_view> names;
  for (const auto& [name, differs] : keys)
    if (differs) names.push_back(name);
  return fmt::format("{}", fmt::join(names, ", "));
}

std::string changed_keys(const RolePtr& a, const RolePtr& b) {
  return keys_where({{"classes", a->classes != b->classes},
                     {"methods", a->methods != b->methods},
                     {"denied_methods", a->denied_methods != b->denied_methods},
                     {"groups", a->groups != b->groups},
                     {"topics", a->topics != b->topics},
                     {"senders", a->senders != b->senders},
                     {"confined", a->is_confined != b->is_confined},
                     {"contracts", a->functions != b->functions},
                     {"limits", a->limits != b->limits}});
}

std::string changed_keys(const ClientEntry& a, const ClientEntry& b) {
  return keys_where({{"role = " + b.role->name, a.role->name != b.role->name},
                     {"accounts", a.accounts != b.accounts},
                     {"keys", a.keys != b.keys},
                     {"certificates", a.certificates != b.certificates},
                     {b.is_revoked ? "revoked = yes" : "revoked = no", a.is_revoked != b.is_revoked}});
}

std::string changed_keys(const IssuerEntry& a, const IssuerEntry& b) {
  const auto maps_alike = [](const IssuerEntry::Mapping& x, const IssuerEntry::Mapping& y) {
    return x.role->name == y.role->name && x.groups == y.groups;
  };
  return keys_where({{"provider", a.settings != b.settings},
                     {"roles", !std::ranges::equal(a.mappings, b.mappings, maps_alike)},
                     {"default_role", role_name(a.default_role) != role_name(b.default_role)},
                     {"denied", a.denied != b.denied}});
}

bool is_same(const WalletEntry& a, const WalletEntry& b) {
  return a.settings == b.settings && a.role->name == b.role->name && a.denied == b.denied;
}

template <class Map>
void list_changes(std::string_view kind, const Map& before, const Map& after, std::vector<std::string>& changes) {
  for (const auto& [name, entry] : after) {
    const auto old = before.find(name);
    if (old == before.end()) changes.push_back(fmt::format("added {} {}", kind, name));
    else if (const std::string keys = changed_keys(old->second, entry); !keys.empty())
      changes.push_back(fmt::format("changed {} {} ({})", kind, name, keys));
  }
  for (const auto& entry : before)
    if (!after.contains(entry.first)) changes.push_back(fmt::format("removed {} {}", kind, entry.first));
}

std::map<std::string, IssuerEntry> issuers_by_name(const Policy& policy) {
  std::map<std::string, IssuerEntry> issuers;
  for (const IssuerEntry& issuer : policy.issuers) issuers.emplace(issuer.settings.name, issuer);
  return issuers;
}

}  // namespace

bool matches_pattern(std::string_view pattern, std::string_view text) {
  return pattern.ends_with('*') ? text.starts_with(pattern.substr(0, pattern.size() - 1)) : text == pattern;
}

bool is_policy_name(std::string_view name) {
  constexpr std::size_t kSizeMax = 64;
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.'; };
  return !name.empty() && name.size() <= kSizeMax && name != "none" && std::ranges::all_of(name, is_allowed);
}

std::optional<std::string> canonical_address(const std::string& text) {
  std::array<char, INET6_ADDRSTRLEN> written{};
  in_addr v4{};
  in6_addr v6{};
  if (::inet_pton(AF_INET, text.c_str(), &v4) == 1) return text.c_str();  // Only one spelling is accepted.
  if (::inet_pton(AF_INET6, text.c_str(), &v6) != 1) return std::nullopt;
  if (IN6_IS_ADDR_V4MAPPED(&v6)) return ::inet_ntop(AF_INET, &v6.s6_addr[12], written.data(), written.size());
  return ::inet_ntop(AF_INET6, &v6, written.data(), written.size());
}

std::string describe_changes(const Policy& before, const Policy& after) {
  std::vector<std::string> changes;
  if (before.only_logs != after.only_logs) changes.emplace_back(after.only_logs ? "mode = log" : "mode = enforce");
  const auto note_role = [&](std::string_view key, const RolePtr& old, const RolePtr& now) {
    if (role_name(old) != role_name(now))
      changes.push_back(fmt::format("{} = {} (was {})", key, role_name(now), role_name(old)));
  };
  note_role("anonymous", before.anonymous_role, after.anonymous_role);
  note_role("certificates", before.certificate_role, after.certificate_role);
  if (before.trusted_proxies != after.trusted_proxies) changes.emplace_back("changed [access] (trusted_proxies)");
  if (before.audits_reads != after.audits_reads || before.sends_without_audit != after.sends_without_audit ||
      before.audits_ahead != after.audits_ahead)
    changes.emplace_back("changed [audit]");
  if (before.wallet && after.wallet ? !is_same(*before.wallet, *after.wallet) : before.wallet || after.wallet)
    changes.emplace_back("changed [wallet]");
  list_changes("role", before.roles, after.roles, changes);
  list_changes("issuer", issuers_by_name(before), issuers_by_name(after), changes);
  list_changes("client", before.clients, after.clients, changes);
  return fmt::format("{}", fmt::join(changes, ", "));
}

}  // namespace hanse::auth
