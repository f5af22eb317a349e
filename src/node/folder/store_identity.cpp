// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/store_identity.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "node/folder/paths.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

std::string read_boot_id() {
  std::string boot_id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> boot_id;
  return boot_id;
}

}  // namespace

// RocksDB writes the file IDENTITY only when it creates a database.
std::string store_identity(const std::string& folder) {
  const std::string boot_id = read_boot_id();
  struct stat file = {};
  const std::string encrypted = folder + "/IDENTITY.enc";
  const std::string path = path_exists(encrypted) ? encrypted : folder + "/IDENTITY";
  if (boot_id.empty() || ::stat(path.c_str(), &file) != 0) return "";
  return fmt::format("{} {} {} {}.{:09}\n", boot_id, file.st_dev, file.st_ino, file.st_ctim.tv_sec,
                     file.st_ctim.tv_nsec);
}

bool may_be_copy(const std::string& folder) {
  if (!path_exists(folder + "/CURRENT")) return false;
  const std::string identity = store_identity(folder);
  return identity.empty() || read_small_file(folder + ".identity").value_or("") != identity;
}

// If the file is lost, the next start only takes longer, so it is not synced.
Result<void> remember_store(const std::string& folder) {
  return write_small_file(folder + ".identity", store_identity(folder), kPublicMode, false);
}

// The birth time separates a directory from a later one that reuses its inode.
std::string tikv_writer_id(const std::string& folder) {
  const std::string boot_id = read_boot_id(), directory = std::filesystem::path(folder).parent_path();
  struct statx status = {};
  if (boot_id.empty() || ::statx(AT_FDCWD, directory.c_str(), 0, STATX_INO | STATX_BTIME, &status) != 0) return "";
  if ((status.stx_mask & STATX_BTIME) == 0) status.stx_btime = {};
  return fmt::format("{} {}:{} {} {}.{:09}", boot_id, status.stx_dev_major, status.stx_dev_minor, status.stx_ino,
                     status.stx_btime.tv_sec, status.stx_btime.tv_nsec);
}

}  // namespace hanse::node
