// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/storage/new_files_owner.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <tuple>

namespace hanse::admin {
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

}  // namespace

NewFilesOwner::NewFilesOwner(std::filesystem::path directory)
    : directory_(std::move(directory)), earlier_(root_owned_files(directory_)) {}

NewFilesOwner::~NewFilesOwner() {
  struct stat owner{};
  if (::stat(directory_.c_str(), &owner) != 0) return;
  for (const std::filesystem::path& file : root_owned_files(directory_))
    if (!earlier_.contains(file)) std::ignore = ::lchown(file.c_str(), owner.st_uid, owner.st_gid);
}

}  // namespace hanse::admin
