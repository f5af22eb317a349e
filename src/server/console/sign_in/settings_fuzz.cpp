// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "base/fuzz_target.hpp"
#include "server/console/sign_in/ldap_text.hpp"
#include "server/console/sign_in/settings.hpp"

// Accepted settings are safe to use, errors do not quote secrets, and no user name changes a filter's structure.
FUZZ_TARGET(console_sign_in, .per_byte = 512) {
  using namespace hanse;
  using namespace console;
  constexpr std::string_view kSecret = "the secret of the fuzzer";
  const std::string_view text = as_text(input);
  const std::string filter = fill_ldap_filter("(&(uid={user})(member={dn}))", text, normalise_dn(text));
  CHECK(is_ldap_filter(filter));
  CHECK(std::ranges::count(filter, '(') == 3);
  CHECK(!filter.contains('*') && !filter.contains('\0'));

  const auto settings = parse_sign_in_settings(text, "/node/sign-in.ini", [&](const std::string&) {
    return Result<std::string>(fmt::format("{}\n-----BEGIN CERTIFICATE-----\n", kSecret));
  });
  if (!settings) {
    CHECK(!settings.error().text.contains(kSecret) || text.contains(kSecret) || text.contains('\0'));
    return;
  }
  if (settings->oidc) CHECK(settings->oidc->role_of({""}) == node::ConsoleRole::none);
  if (!settings->ldap) return;
  CHECK(settings->ldap->bind_password == kSecret);
  for (const LdapServer& server : settings->ldap->servers)
    CHECK(server.security != LdapSecurity::none || server.address.contains("127.") ||
          server.address.starts_with("[::1]"));
}
