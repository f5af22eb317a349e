// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a Fabric node from starting while its files are in use.
#pragma once

#include <cerrno>
#include <string>

#include "os/file_lock.hpp"

namespace hanse::fabric {

// A running node holds an exclusive flock on the file LOCK of each of its LevelDB databases.
class LevelDbLock {
 public:
  explicit LevelDbLock(const std::string& database)
      : file_(FileDescriptor::open(database + "/LOCK", O_RDONLY)),
        is_unreadable_(!file_ && errno != ENOENT),
        is_in_use_(try_lock_file(file_, LockMode::shared) == LockStatus::busy) {}

  bool is_unreadable() const { return is_unreadable_; }  // If true, it is unknown whether the node is running.
  bool is_in_use() const { return is_in_use_; }

 private:
  const FileDescriptor file_;
  const bool is_unreadable_, is_in_use_;
};

}  // namespace hanse::fabric
