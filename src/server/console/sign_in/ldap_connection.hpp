// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One short-lived connection to an LDAP server, through libldap, which is loaded at run time. All calls block, but
// together they take at most the configured timeout after the TCP connection is established. The process must ignore
// SIGPIPE. Use a connection on one thread, and discard it after an error.
#pragma once

#include <map>
#include <memory>
#include <stop_token>

#include "server/console/sign_in/settings.hpp"

namespace hanse::console {

// Loads libldap. Errors: not_supported, which names the package to install.
Result<void> load_ldap_library();

struct LdapEntry {
  std::string dn;
  std::map<std::string, std::vector<std::string>> values;  // It has a key for each requested attribute.
};

class LdapConnection {
 public:
  // Connects and, unless the server's security is `none`, verifies its certificate and host name. A stop request
  // aborts the connection. Errors: unreachable, timeout, bad_certificate, not_supported.
  static Result<LdapConnection> open(const LdapServer& server, const LdapSettings& settings,
                                     const std::stop_token& stop);
  LdapConnection(LdapConnection&&) noexcept;
  ~LdapConnection();

  // Authenticates as `dn`. An empty DN or password is rejected without asking the server, which might report success
  // for it (RFC 4513, section 5.1.2). Errors: refused, unreachable, timeout.
  Result<void> bind(const std::string& dn, const std::string& password);
  // Searches the subtree and returns up to `count_max` entries. Referrals are ignored. Errors: unreachable, timeout.
  Result<std::vector<LdapEntry>> search(const std::string& base, const std::string& filter,
                                        std::vector<std::string> attributes, int count_max);

 private:
  struct Impl;
  explicit LdapConnection(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::console
