// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads ABIs in the forms in which people have them.
#pragma once

#include "codec/abi_type.hpp"

namespace hanse::abi {

constexpr std::size_t kAbiFileSizeMax = 64U << 20;

// Accepts a JSON ABI, an artifact or metadata file that contains one, and human-readable signatures as text or in a
// JSON array, in UTF-8 or UTF-16. Errors: bad_encoding, too_large.
Result<std::vector<Declaration>> parse_abi(std::string_view saved);

// Returns a JSON ABI with this one entry.
std::string to_abi_json(const Declaration& declaration);

}  // namespace hanse::abi
