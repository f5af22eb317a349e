// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks a user's password against an LDAP directory.
#pragma once

#include <stop_token>

#include "server/console/sign_in/external_user.hpp"
#include "server/console/sign_in/settings.hpp"

namespace hanse::console {

// Finds the user's entry with the service account, binds as that entry and reads its groups. `before_bind` receives
// the entry's DN, and an error from it ends the attempt. Blocks.
// Errors: refused (the text says whether the user exists, so only administrators may see it); any other code means
// that the directory is unavailable or misconfigured.
Result<ExternalUser> authenticate_with_ldap(const LdapSettings& settings, const std::string& name,
                                            const std::string& password,
                                            const std::function<Result<void>(const std::string& dn)>& before_bind,
                                            const std::stop_token& stop);

}  // namespace hanse::console
