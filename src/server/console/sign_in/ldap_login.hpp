// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks a user's password against an LDAP directory.
#pragma once

#include <stop_token>

#include "protocol/types.hpp"
#include "server/console/sign_in/external_user.hpp"
#include "server/console/sign_in/ldap_connection.hpp"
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

// Reads the user's entry again, without the password. Errors: refused if the entry is gone or is marked as disabled;
// otherwise as above.
Result<ExternalUser> confirm_with_ldap(const LdapSettings& settings, const std::string& name, TimeMs now_ms,
                                       const std::stop_token& stop);

// Returns true if the attributes mark an account as disabled, locked or expired in Active Directory, OpenLDAP or 389
// DS.
bool is_disabled_account(const LdapEntry& entry, TimeMs now_ms);

}  // namespace hanse::console
