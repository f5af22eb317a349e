// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/build_files.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>

#include "base/text_encoding.hpp"
#include "os/files.hpp"

namespace hanse::fabric {

namespace fs = std::filesystem;

Result<void> write_files(const fs::path& folder, const Files& files, const ArchiveLayout& layout) {
  std::error_code error;
  for (const std::string& name : layout.directories) {
    fs::create_directories(folder / name, error);
    if (error) return fail(Code::io, "cannot create {}: {}", printable((folder / name).string()), error.message());
  }
  for (const auto& [name, content] : files) {
    fs::create_directories((folder / name).parent_path(), error);
    if (!(std::ofstream(folder / name, std::ios::binary) << content).flush())
      return fail(Code::io, "cannot write {}", printable((folder / name).string()));
  }
  for (const auto& [name, mode] : layout.modes) {
    fs::permissions(folder / name, static_cast<fs::perms>(mode & 0755u) | fs::perms::owner_read, error);
    if (error) return fail(Code::io, "cannot set the mode of {}: {}", printable(name), error.message());
  }
  return {};
}

Result<void> sync_build(const fs::path& folder, const std::stop_token& stop) {
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (stop.stop_requested()) return fail(Code::timeout, "the peer is stopping");
    const fs::file_status status = at->symlink_status(ignored);
    if (fs::is_regular_file(status) || fs::is_directory(status)) TRY(sync_path(at->path()));
  }
  if (error) return fail(Code::io, "cannot read {}: {}", folder.string(), error.message());
  return sync_path(folder);
}

void remove_build(const fs::path& folder) {
  std::error_code error, ignored;
  fs::remove_all(folder, error);
  if (!error) return;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    if (fs::is_directory(at->symlink_status(ignored))) fs::permissions(at->path(), fs::perms::owner_all, ignored);
  fs::remove_all(folder, ignored);
}

Result<ScratchDirectory> ScratchDirectory::create(const fs::path& prefix) {
  std::error_code ignored;
  fs::create_directories(prefix.parent_path(), ignored);
  std::string name = prefix.string() + "XXXXXX";
  if (!::mkdtemp(name.data())) return fail(Code::io, "cannot create {}: {}", name, std::strerror(errno));
  return ScratchDirectory(name);
}

ScratchDirectory::~ScratchDirectory() {
  if (!path_.empty()) remove_build(path_);
}

}  // namespace hanse::fabric
