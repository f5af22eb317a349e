// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Owns a file descriptor and closes it on destruction. An empty or moved-from object contains -1.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <string>
#include <utility>

namespace hanse {

class FileDescriptor {
 public:
  FileDescriptor() = default;
  explicit FileDescriptor(int descriptor) : descriptor_(descriptor) {}
  // Calls open(2) with O_CLOEXEC added. On failure the result is empty, and errno has the cause.
  static FileDescriptor open(const std::string& path, int flags, unsigned mode = 0) {
    return FileDescriptor(::open(path.c_str(), flags | O_CLOEXEC, mode));
  }

  FileDescriptor(FileDescriptor&& other) noexcept : descriptor_(other.release()) {}
  FileDescriptor& operator=(FileDescriptor&& other) noexcept {
    const FileDescriptor replaced(std::exchange(descriptor_, other.release()));
    return *this;
  }
  ~FileDescriptor() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  int get() const { return descriptor_; }
  // Returns the descriptor without closing it, and leaves this object empty.
  int release() { return std::exchange(descriptor_, -1); }
  explicit operator bool() const { return descriptor_ >= 0; }

 private:
  int descriptor_ = -1;
};

}  // namespace hanse
