// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who must endorse. The policies are tried on the identities of the peers that are there, with the code that validation
// uses, so no list of all layouts is needed, which grows exponentially with a policy.
#pragma once
#include "fabric/lifecycle/definitions.hpp"

namespace hanse::fabric {

struct Requirement {
  std::vector<PolicyPtr> policies;             // all must hold; null: one that cannot be read
  std::set<std::string> chaincodes;            // that an endorser must run
  std::vector<const Collection*> collections;  // of which it must be a member
};

// With `protects_transient` only the members of a collection see a proposal that writes to it. The definitions outlive
// the requirement. Errors: not_found.
Result<Requirement> requirement_of(const ChaincodeInterest& interest, const Definitions& definitions,
                                   bool protects_transient);

// The places of some candidates that satisfy the policies in this order, and of which none can be left out. Earlier
// candidates are preferred. None: all together do not.
std::optional<std::vector<std::size_t>> choose_endorsers(std::span<const IdentityPtr> candidates,
                                                         std::span<const PolicyPtr> policies);

}  // namespace hanse::fabric
