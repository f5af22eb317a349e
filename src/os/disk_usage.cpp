// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/disk_usage.hpp"

#include <filesystem>

namespace hanse {

std::uint64_t total_file_bytes(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (const std::uint64_t size = fs::file_size(path, error); !error) return size;
  std::uint64_t sum = 0;
  for (fs::recursive_directory_iterator at(path, fs::directory_options::skip_permission_denied, error), end;
       !error && at != end; at.increment(error)) {
    std::error_code not_a_file;
    if (const std::uint64_t size = at->file_size(not_a_file); !not_a_file) sum += size;
  }
  return sum;
}

}  // namespace hanse
