// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Describes what a verified proof establishes.
#pragma once

#include "protocol/proof/verifier.hpp"

namespace hanse::proof {

std::string describe_proven(const Proven& proven);  // Returns human-readable paragraphs.
std::string facts_json(const Proven& proven);       // Returns one JSON object.

// Returns the first 40 hex digits of the genesis's SHA-256, which members compare to confirm that they share it.
std::string fingerprint_of(std::string_view canonical_genesis);

}  // namespace hanse::proof
