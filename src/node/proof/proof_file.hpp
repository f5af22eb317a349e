// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON form of a proof (docs/PROOFS.md, "The file"), read strictly: a member that is unknown or stands twice is
// refused.
#pragma once

#include "protocol/proof/proof.hpp"

namespace hanse::proof {

constexpr std::size_t kFileBytesMax = 128u << 20;

// As people save it. Errors: bad_encoding, too_large.
Result<Proof> parse_proof(std::string_view saved);

}  // namespace hanse::proof
