// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <cstdint>
#include <string>

namespace hanse {

// Returns the size of a file, or of all files below a directory. A missing or unreadable entry counts as zero.
std::uint64_t total_file_bytes(const std::string& path);

}  // namespace hanse
