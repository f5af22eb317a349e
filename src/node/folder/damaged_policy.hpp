// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads what is still readable in a policy file or a config.ini that has an error, so that a typo elsewhere in the file
// does not block a revocation. Nothing here can grant access.
#pragma once

#include <map>

#include "access/auth/policy/policy_files.hpp"
#include "base/result.hpp"

namespace hanse::node {

// Returns the values by section and key. It skips invalid lines, and the keys below an invalid
// header. A key may appear more than once.
using ReadableValues = std::multimap<std::pair<std::string, std::string>, std::string>;
ReadableValues readable_values(std::string_view text);

// Returns the policy in force, without the clients that `damaged_text` revokes and the keys that it no longer lists.
// The result equals `in_force` if there are none. Errors: bad_config, if `in_force` is invalid.
Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles in_force, std::string_view damaged_text);

}  // namespace hanse::node
