// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes .tar.gz archives in memory.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric {

inline constexpr std::size_t kUnpackedBytesMax = 512u << 20;

using Files = std::map<std::string, std::string>;

// What an archive records besides the contents of its files.
struct ArchiveLayout {
  std::map<std::string, unsigned> modes;  // The permission bits of each regular file.
  std::vector<std::string> directories;
  std::string skipped;  // The name of an entry that is neither a regular file nor a directory, if there is one.
};

// Returns the regular files by name, without a leading "./". Skips links, directories and sparse files. Errors:
// bad_encoding, too_large, bad_request (a name that is too long or escapes the directory).
Result<Files> unpack(std::string_view archive, ArchiveLayout* layout = nullptr);
// Always returns the same bytes for the same files. Names must be shorter than 100 bytes.
std::string pack(const Files& files);

}  // namespace hanse::fabric
