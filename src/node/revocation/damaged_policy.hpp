// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads what is still readable in a policy file or a config.ini that has an error, so that a typo elsewhere in the file
// does not block a revocation. Nothing here can grant access.
#pragma once

#include <map>

#include "node/revocation/revocations.hpp"

namespace hanse::node {

// Returns the values by section and key. It skips invalid lines, and the keys below an invalid
// header. A key may appear more than once.
using ReadableValues = std::multimap<std::pair<std::string, std::string>, std::string>;
ReadableValues readable_values(std::string_view text);

// Returns the clients' credentials, the revocations and the mode. The result has no roles, so it cannot be enforced.
auth::Policy readable_policy(std::string_view text);

// Returns the policy in force, without what the record or `damaged_text` revokes and the keys that the text no longer
// lists. The result equals `in_force` if there are none. Errors: bad_config, if `in_force` is invalid.
Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles in_force, std::string_view damaged_text,
                                           Revocations record = {});

}  // namespace hanse::node
