// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/job_directory.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "keys/encryption/node_keys.hpp"
#include "os/directories.hpp"

namespace hanse::console {
namespace {

constexpr std::string_view kMemoryDirectoryPrefix = "/dev/shm/hanse-job-";

}  // namespace

Result<void> create_job_directory(const std::string& path) {
  remove_job_directory(path);
  if (!encryption::keys_file_of(path)) return make_directories(path);
  TRY(make_directories(std::filesystem::path(path).parent_path()));
  std::string target = fmt::format("{}XXXXXX", kMemoryDirectoryPrefix);
  if (::mkdtemp(target.data()) == nullptr)
    return fail(Code::io, "cannot create a directory in /dev/shm, where an encrypted node keeps a job's files: {}",
                std::strerror(errno));
  std::error_code error, ignored;
  std::filesystem::create_directory_symlink(target, path, error);
  if (!error) return {};
  std::filesystem::remove(target, ignored);
  return fail(Code::io, "cannot create {}: {}", path, error.message());
}

void remove_job_directory(const std::string& path) {
  std::error_code ignored;
  const std::filesystem::path target = std::filesystem::read_symlink(path, ignored).lexically_normal();
  if (target.native().starts_with(kMemoryDirectoryPrefix)) std::filesystem::remove_all(target, ignored);
  std::filesystem::remove_all(path, ignored);
}

}  // namespace hanse::console
