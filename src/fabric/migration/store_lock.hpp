// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a Fabric node from starting while its files are in use.
#pragma once
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <string>

namespace hanse::fabric {

// A running node holds an exclusive flock on the file LOCK of each of its LevelDB databases.
class LevelDbLock {
 public:
  explicit LevelDbLock(const std::string& database)
      : descriptor_(::open((database + "/LOCK").c_str(), O_RDONLY | O_CLOEXEC)),
        is_unreadable_(descriptor_ < 0 && errno != ENOENT),
        is_in_use_(descriptor_ >= 0 && ::flock(descriptor_, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK) {}
  LevelDbLock(const LevelDbLock&) = delete;
  ~LevelDbLock() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  bool is_unreadable() const { return is_unreadable_; }  // If true, it is unknown whether the node is running.
  bool is_in_use() const { return is_in_use_; }

 private:
  const int descriptor_;
  const bool is_unreadable_, is_in_use_;
};

}  // namespace hanse::fabric
