// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses endorsers by evaluating the policies on the identities of the connected peers, with the code that validation
// uses. This avoids enumerating all layouts, whose number grows exponentially with the size of a policy.
#pragma once
#include <set>

#include "fabric/policy/policy.hpp"

namespace hanse::fabric {

// What a transaction requires of its endorsers. A null policy is malformed, and no peer satisfies it.
struct Requirement {
  std::vector<PolicyPtr> policies;     // The endorsers together must satisfy all of these.
  std::set<std::string> chaincodes;    // Each endorser must run all of these.
  std::vector<PolicyPtr> memberships;  // Each endorser must satisfy these member policies of collections.
  // The member policies of collections that are written but not read. They apply only to protect transient data.
  std::vector<PolicyPtr> blind_write_memberships;
};

// Returns the indexes of a minimal set of candidates that satisfies the policies when signing in this order. Earlier
// candidates are preferred. Returns nothing if all candidates together do not satisfy the policies.
std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies);

}  // namespace hanse::fabric
