// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/directory.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "node/stores/encrypted_node.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::node::archive {
namespace {

namespace fs = std::filesystem;

// Syncs the parent directories too, because an interrupted run may have created them without syncing.
Result<FileDescriptor> make_and_lock(const std::string& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  const fs::path whole = error ? fs::path() : fs::canonical(folder, error);
  if (error) return fail(Code::io, "cannot create {}: {}", folder, error.message());
  for (fs::path at = whole; at != at.root_path() && ::access(at.parent_path().c_str(), R_OK | W_OK) == 0;
       at = at.parent_path())
    TRY(sync_path(at.parent_path().string()));
  const std::string path = (whole / "lock").string();
  auto lock = FileDescriptor::open(path, O_WRONLY | O_CREAT | O_APPEND, 0666);
  if (!lock) return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
  if (try_lock_file(lock) == LockStatus::locked) return lock;
  if (errno == EWOULDBLOCK) return fail(Code::in_use, "another node or `hanse archive make` is writing to {}", folder);
  return fail(Code::io, "cannot lock {}: {}", path, std::strerror(errno));
}

}  // namespace

Result<FileDescriptor> lock_directory(const std::string& folder, const std::string& keys_file) {
  auto lock = TRY(make_and_lock(folder));
  if (std::error_code ignored; keys_file.empty() && fs::exists(keys_file_in(folder), ignored))
    return fail(Code::bad_config, "{} is encrypted but this node is not; use another directory", folder);
  if (!keys_file.empty()) TRY(copy_keys_file(keys_file, folder));
  return lock;
}

}  // namespace hanse::node::archive
