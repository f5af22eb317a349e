// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <filesystem>

namespace hanse::node {

// Follows symbolic links. Returns false if the path cannot be examined.
inline bool path_exists(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

// Like path_exists, but a dangling symbolic link also counts.
inline bool entry_exists(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

}  // namespace hanse::node
