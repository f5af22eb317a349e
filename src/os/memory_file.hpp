// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An anonymous file in memory, for the standard streams of a child process.
#pragma once

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <string>

namespace hanse {

class MemoryFile {
 public:
  MemoryFile() {
    const int made = ::memfd_create("hanse", MFD_CLOEXEC);
    descriptor_ = ::fcntl(made, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);  // so that dup2 in the child cannot overwrite it
    ::close(made);
  }
  ~MemoryFile() { ::close(descriptor_); }
  MemoryFile(const MemoryFile&) = delete;

  bool is_good() const { return descriptor_ >= 0; }
  int descriptor() const { return descriptor_; }
  std::size_t size() const {
    struct stat status{};
    ::fstat(descriptor_, &status);
    return static_cast<std::size_t>(status.st_size);
  }
  std::string text(std::size_t size_max = 1u << 20, std::size_t offset = 0) const {
    std::string text(std::min(size_max, size()), '\0');
    const ssize_t count = ::pread(descriptor_, text.data(), text.size(), static_cast<off_t>(offset));
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, count)));
    return text;
  }

 private:
  int descriptor_ = -1;
};

}  // namespace hanse
