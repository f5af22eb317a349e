// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/store_identity.hpp"

#include <sys/stat.h>

#include <fstream>

#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::node {

// RocksDB writes the file IDENTITY only when it creates a database.
std::string store_identity(const std::string& folder) {
  std::string boot_id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> boot_id;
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

}  // namespace hanse::node
