// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A .tar.gz in memory: its regular files by name, without a leading "./".
#pragma once
#include <map>
#include <string>

#include "base/result.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kUnpackedBytesMax = 512u << 20;

using Files = std::map<std::string, std::string>;

// Errors: bad_encoding, too_large, bad_request (a name that leads out of its folder).
Result<Files> unpack(std::string_view archive);
std::string pack(const Files& files);  // the same bytes for the same files, whose names have under 100 bytes

}  // namespace hanse::fabric
