// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Advisory locks on files and directories, with flock(2). A lock lasts until its descriptor and all copies of it are
// closed, and it also excludes other descriptors of the same process. Released binaries take the same locks, and flock
// does not see fcntl locks, so a lock must never change its kind. To wait for a lock, use poll_until().
#pragma once

#include <sys/file.h>

#include <cerrno>
#include <cstdint>

#include "os/file_descriptor.hpp"

namespace hanse {

enum class LockMode : std::uint8_t { shared, exclusive };
enum class LockStatus : std::uint8_t {
  locked,
  busy,    // Another descriptor has a conflicting lock.
  failed,  // errno has the cause, such as an empty descriptor or a file system without locks.
};

// Takes the lock if it is free, and never waits.
[[nodiscard]] inline LockStatus try_lock_file(const FileDescriptor& file, LockMode mode = LockMode::exclusive) {
  while (::flock(file.get(), (mode == LockMode::shared ? LOCK_SH : LOCK_EX) | LOCK_NB) != 0)
    if (errno != EINTR) return errno == EWOULDBLOCK ? LockStatus::busy : LockStatus::failed;
  return LockStatus::locked;
}

// Releases the lock even if a forked child still has a copy of the descriptor, which closing does not.
inline void unlock_file(const FileDescriptor& file) { ::flock(file.get(), LOCK_UN); }

}  // namespace hanse
