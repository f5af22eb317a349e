// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/ldap_login.hpp"

#include <algorithm>

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "server/console/sign_in/ldap_text.hpp"

namespace hanse::console {
namespace {

constexpr char kMemberOf[] = "memberOf", kObjectSid[] = "objectSid", kPrimaryGroupId[] = "primaryGroupID";
constexpr char kAccountControl[] = "userAccountControl", kAccountExpires[] = "accountExpires";
constexpr char kLockedTime[] = "pwdAccountLockedTime", kAccountLock[] = "nsAccountLock";
constexpr std::string_view kMatchingRuleInChain = "1.2.840.113556.1.4.1941";  // It follows nested groups.
constexpr int kLdapGroupsMax = 5'000;

Result<void> bind_service_account(LdapConnection& connection, const LdapSettings& settings) {
  auto bound = connection.bind(settings.bind_dn, settings.bind_password);
  if (bound || bound.error().code != Code::refused) return bound;
  return fail(Code::bad_config, "{}; check [ldap] bind_dn and bind_password_file", bound.error().text);
}

Result<LdapConnection> connect_to_any_server(const LdapSettings& settings, const std::stop_token& stop) {
  std::vector<std::string> errors;
  for (const LdapServer& server : settings.servers) {
    if (stop.stop_requested()) break;
    auto connection = LdapConnection::open(server, settings, stop);
    const Result<void> bound = connection ? bind_service_account(*connection, settings) : pass(connection);
    if (bound) return connection;
    errors.push_back(bound.error().text);
  }
  return fail(Code::unreachable, "{}", fmt::join(errors, "; "));
}

Result<std::vector<std::string>> search_groups(LdapConnection& connection, const LdapSettings& settings,
                                               const std::string& name, const std::string& dn) {
  const std::string filter = fill_ldap_filter(settings.group_filter, name, dn);
  auto entries = TRY(connection.search(settings.group_base, filter, {}, kLdapGroupsMax));
  std::vector<std::string> dns;
  dns.reserve(entries.size());
  for (LdapEntry& entry : entries) dns.push_back(std::move(entry.dn));
  return dns;
}

// Active Directory lists a user's primary group, usually Domain Users, in neither `memberOf` nor `member`.
Result<void> add_primary_group(LdapConnection& connection, const LdapSettings& settings, const LdapEntry& entry,
                               ExternalUser& user) {
  const std::vector<std::string>& sids = entry.values.at(kObjectSid);
  const std::vector<std::string>& ids = entry.values.at(kPrimaryGroupId);
  if (sids.empty() || ids.empty()) return {};
  const std::string filter = primary_group_filter(sids.front(), ids.front()), domain = domain_of_dn(entry.dn);
  if (filter.empty() || domain.empty()) return {};
  TRY(bind_service_account(connection, settings));
  const auto found = TRY(connection.search(domain, filter, {}, 2));
  if (found.size() != 1) return {};
  user.groups.push_back(found.front().dn);
  if (!settings.group_filter.contains(kMatchingRuleInChain)) return {};
  const auto outer = TRY(search_groups(connection, settings, user.display_name, found.front().dn));
  user.groups.insert(user.groups.end(), outer.begin(), outer.end());
  return {};
}

Result<LdapEntry> find_user_entry(LdapConnection& connection, const LdapSettings& settings, const std::string& name) {
  auto entries = TRY(connection.search(settings.user_base, fill_ldap_filter(settings.user_filter, name, ""),
                                       {settings.name_attribute, kMemberOf, kObjectSid, kPrimaryGroupId,
                                        kAccountControl, kAccountExpires, kLockedTime, kAccountLock},
                                       2));
  if (entries.empty()) return fail(Code::refused, "no directory entry matches this username");
  if (entries.size() > 1) return fail(Code::refused, "several directory entries match this username");
  return std::move(entries.front());
}

Result<ExternalUser> read_ldap_user(LdapConnection& connection, const LdapSettings& settings, LdapEntry entry) {
  // The directory's spelling identifies the user, because many typed names match the same entry.
  const std::vector<std::string>& names = entry.values[settings.name_attribute];
  ExternalUser user{.display_name = names.empty() ? entry.dn : std::ranges::min(names), .origin = entry.dn};
  user.name = "ldap:" + user.display_name;
  if (settings.group_base.empty()) {
    user.groups = std::move(entry.values[kMemberOf]);
  } else {
    TRY(bind_service_account(connection, settings));
    user.groups = TRY(search_groups(connection, settings, user.display_name, user.origin));
  }
  TRY(add_primary_group(connection, settings, entry, user));
  for (std::string& group : user.groups) group = normalise_dn(group);
  return user;
}

}  // namespace

bool is_disabled_account(const LdapEntry& entry, TimeMs now_ms) {
  constexpr std::int64_t kAccountDisable = 2, kTicksPerMs = 10'000, kEpochSince1601Ms = 11'644'473'600'000;
  const auto value = [&](const char* attribute) {
    const auto found = entry.values.find(attribute);
    return found == entry.values.end() || found->second.empty() ? std::string() : found->second.front();
  };
  const std::int64_t expires = parse_int<std::int64_t>(value(kAccountExpires)).value_or(0);
  return (parse_int<std::int64_t>(value(kAccountControl)).value_or(0) & kAccountDisable) != 0 ||
         (expires > 0 && expires / kTicksPerMs - kEpochSince1601Ms <= now_ms) || !value(kLockedTime).empty() ||
         in_lower_case(value(kAccountLock)) == "true";
}

Result<ExternalUser> authenticate_with_ldap(const LdapSettings& settings, const std::string& name,
                                            const std::string& password,
                                            const std::function<Result<void>(const std::string& dn)>& before_bind,
                                            const std::stop_token& stop) {
  if (name.empty() || password.empty()) return fail(Code::refused, "the username or the password is empty");
  auto connection = TRY(connect_to_any_server(settings, stop));
  auto entry = TRY(find_user_entry(connection, settings, name));
  TRY(before_bind(entry.dn));
  TRY(connection.bind(entry.dn, password));
  return read_ldap_user(connection, settings, std::move(entry));
}

Result<ExternalUser> confirm_with_ldap(const LdapSettings& settings, const std::string& name, TimeMs now_ms,
                                       const std::stop_token& stop) {
  auto connection = TRY(connect_to_any_server(settings, stop));
  auto entry = TRY(find_user_entry(connection, settings, name));
  if (is_disabled_account(entry, now_ms)) return fail(Code::refused, "the account is disabled, locked or expired");
  return read_ldap_user(connection, settings, std::move(entry));
}

}  // namespace hanse::console
