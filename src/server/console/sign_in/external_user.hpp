// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A user authenticated by an identity provider.
#pragma once

#include <string>
#include <vector>

namespace hanse::console {

struct ExternalUser {
  std::string name;          // The name in sessions and the audit log. It starts with `oidc:` or `ldap:`.
  std::string display_name;  // The name in the console's top bar.
  std::string origin;        // The issuer's URL, or the user's DN.
  std::vector<std::string> groups;
};

}  // namespace hanse::console
