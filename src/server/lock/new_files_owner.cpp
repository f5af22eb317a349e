// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/lock/new_files_owner.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <tuple>

namespace hanse::node {
namespace {

std::set<std::filesystem::path> root_owned_files(const std::filesystem::path& directory) {
  std::set<std::filesystem::path> files;
  struct stat found{};
  if (::geteuid() != 0 || ::stat(directory.c_str(), &found) != 0 || found.st_uid == 0) return files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(directory, error), end; !error && at != end;
       at.increment(error))
    if (::lstat(at->path().c_str(), &found) == 0 && found.st_uid == 0) files.insert(at->path());
  return files;
}

// The owner could replace a parent directory with a symbolic link at any time, so the opened file's path is checked.
void give_to_owner(const std::filesystem::path& file, const struct stat& owner) {
  const int descriptor = ::open(file.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC);
  if (descriptor < 0) return;
  std::error_code error;
  if (std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor), error) == file)
    std::ignore = ::fchownat(descriptor, "", owner.st_uid, owner.st_gid, AT_EMPTY_PATH);
  ::close(descriptor);
}

std::filesystem::path resolved_or_empty(const std::filesystem::path& directory) {
  std::error_code error;
  return std::filesystem::canonical(directory, error);
}

}  // namespace

NewFilesOwner::NewFilesOwner(const std::filesystem::path& directory)
    : directory_(resolved_or_empty(directory)), earlier_(root_owned_files(directory_)) {}

NewFilesOwner::~NewFilesOwner() {
  struct stat owner{};
  if (::stat(directory_.c_str(), &owner) != 0) return;
  for (const std::filesystem::path& file : root_owned_files(directory_))
    if (!earlier_.contains(file)) give_to_owner(file, owner);
}

}  // namespace hanse::node
