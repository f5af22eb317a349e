// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a proof proves.
#pragma once

#include "protocol/proof/verifier.hpp"

namespace hanse::proof {

std::string describe_proven(const Proven& proven);    // paragraphs for a person
std::string facts_json(const Proven& proven);  // one object

// What members compare to see that they have the same genesis: the first 40 hex digits of its SHA-256.
std::string fingerprint_of(std::string_view canonical_genesis);

}  // namespace hanse::proof
