// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/directories.hpp"

#include <filesystem>

#include "os/files.hpp"

namespace hanse {

Result<void> make_directories(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) return fail(Code::io, "cannot create {}: {}", path, error.message());
  return {};
}

Result<void> rename_path(const std::string& from, const std::string& to) {
  std::error_code error;
  std::filesystem::rename(from, to, error);
  if (error) return fail(Code::io, "cannot rename {}: {}", from, error.message());
  return {};
}

Result<void> publish_path(const std::string& temporary, const std::string& path) {
  std::error_code error;
  std::filesystem::rename(temporary, path, error);
  if (error) return fail(Code::io, "cannot create {}: {}", path, error.message());
  const std::string directory = std::filesystem::path(path).parent_path();
  return sync_path(directory.empty() ? "." : directory);
}

}  // namespace hanse
