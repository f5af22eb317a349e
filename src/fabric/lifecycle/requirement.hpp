// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives what a transaction requires of its endorsers from the chaincodes, collections and keys that it uses.
#pragma once
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/planner/planner.hpp"

namespace hanse::fabric {

// Fails with not_found if the interest names a chaincode or collection that is not defined.
Result<Requirement> requirement_of(const ChaincodeInterest& interest, const Definitions& definitions);

}  // namespace hanse::fabric
