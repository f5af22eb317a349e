// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/private_files.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "os/directories.hpp"

namespace hanse {
namespace {

constexpr mode_t kOtherUsers = S_IRWXG | S_IRWXO;

mode_t initial_umask() {
  static const mode_t initial = [] {
    const mode_t current = ::umask(kOtherUsers);  // There is no call that only reads it.
    ::umask(current);
    return current;
  }();
  return initial;
}

}  // namespace

void restrict_new_files() { ::umask(initial_umask() | kOtherUsers); }

SharedFiles::SharedFiles() : previous_umask_(::umask(initial_umask())) {}

SharedFiles::~SharedFiles() { ::umask(previous_umask_); }

bool shares_only_with_group() { return (initial_umask() & S_IRWXO) == S_IRWXO; }

Result<void> make_shared_directory(const std::string& path) {
  const SharedFiles shared;
  return make_directories(path);
}

Result<void> restrict_directory(const std::string& path) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0 || !S_ISDIR(status.st_mode) || status.st_uid != ::geteuid()) return {};
  if ((status.st_mode & kOtherUsers) == 0 || ::chmod(path.c_str(), status.st_mode & ALLPERMS & ~kOtherUsers) == 0)
    return {};
  return fail(Code::io, "cannot make {} inaccessible to other users: {}", path, std::strerror(errno));
}

}  // namespace hanse
