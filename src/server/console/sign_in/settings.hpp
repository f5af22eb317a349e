// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The file that `[console] sign_in` names (docs/operate/single-sign-on.md).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "node/config/console_config.hpp"

namespace hanse::console {

// The settings that both kinds of provider have.
struct ProviderSettings {
  std::string label;                               // The provider's name in the login dialog.
  std::map<std::string, node::ConsoleRole> roles;  // By group. LDAP groups are stored as normalised DNs.
  std::uint32_t session_minutes = 0;
  std::uint32_t timeout_seconds = 0;

  // Returns the highest role of the groups, or `none`.
  node::ConsoleRole role_of(const std::vector<std::string>& groups) const;
  bool operator==(const ProviderSettings&) const = default;
};

struct OidcSettings : ProviderSettings {
  std::string issuer;
  std::string client_id;
  std::string client_secret;  // Empty for a public client.
  std::string redirect_url;
  std::string scopes;  // Separated by spaces. They include `openid`.
  std::string name_claim, groups_claim;
  std::string ca_pem;  // Empty: the system's CAs.

  bool operator==(const OidcSettings&) const = default;
};

enum class LdapSecurity : std::uint8_t { none, start_tls, ldaps };

struct LdapServer {
  std::string address;  // HOST:PORT
  LdapSecurity security = LdapSecurity::ldaps;

  bool operator==(const LdapServer&) const = default;
};

struct LdapSettings : ProviderSettings {
  std::vector<LdapServer> servers;  // They are tried in order.
  std::string ca_file;              // Empty: the system's CAs.
  std::string bind_dn, bind_password;
  std::string user_base, user_filter, name_attribute;
  std::string group_base, group_filter;  // If they are empty, a user's groups are the values of `memberOf`.

  bool operator==(const LdapSettings&) const = default;
};

struct SignInSettings {
  std::optional<OidcSettings> oidc;
  std::optional<LdapSettings> ldap;

  bool operator==(const SignInSettings&) const = default;
};

using FileReader = std::function<Result<std::string>(const std::string& path)>;

// Parses the content of the file `path`. The secrets and CAs that it names are relative to its directory, and are read
// with `read_file`. Errors: bad_config, bad_encoding, too_large. They name the line and never quote a secret.
Result<SignInSettings> parse_sign_in_settings(std::string_view saved, const std::string& path,
                                              const FileReader& read_file);

}  // namespace hanse::console
