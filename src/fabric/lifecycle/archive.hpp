// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes .tar.gz archives in memory.
#pragma once
#include <map>
#include <string>

#include "base/result.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kUnpackedBytesMax = 512u << 20;

using Files = std::map<std::string, std::string>;

// Returns the regular files by name, without a leading "./". Skips links, directories and sparse files. Errors:
// bad_encoding, too_large, bad_request (a name that is too long or escapes the directory).
Result<Files> unpack(std::string_view archive);
// Always returns the same bytes for the same files. Names must be shorter than 100 bytes.
std::string pack(const Files& files);

}  // namespace hanse::fabric
