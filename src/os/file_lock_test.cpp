// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/file_lock.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"

namespace hanse {
namespace {

struct FileLock : testing::Test {
  TemporaryFolder directory{"lock"};
  FileDescriptor first = FileDescriptor::open(directory.path(), O_RDONLY);
  FileDescriptor second = FileDescriptor::open(directory.path(), O_RDONLY);
};

TEST_F(FileLock, IsExclusiveUntilItsOwnerIsReplaced) {
  ASSERT_EQ(try_lock_file(first), LockStatus::locked);
  FileDescriptor owner = std::move(first);
  first = FileDescriptor();
  EXPECT_EQ(try_lock_file(second, LockMode::shared), LockStatus::busy);
  owner = FileDescriptor();
  EXPECT_EQ(try_lock_file(second), LockStatus::locked);
}

TEST_F(FileLock, CanBeShared) {
  ASSERT_EQ(try_lock_file(first, LockMode::shared), LockStatus::locked);
  EXPECT_EQ(try_lock_file(second, LockMode::shared), LockStatus::locked);
  EXPECT_EQ(try_lock_file(second), LockStatus::busy);
}

TEST_F(FileLock, SeesAPlainFlock) {
  ASSERT_EQ(::flock(first.get(), LOCK_EX), 0);
  EXPECT_EQ(try_lock_file(second), LockStatus::busy);
  unlock_file(first);
  EXPECT_EQ(try_lock_file(second), LockStatus::locked);
}

TEST_F(FileLock, FailsForAMissingFile) {
  const auto missing = FileDescriptor::open(directory.path() / "missing", O_RDONLY);
  EXPECT_FALSE(missing);
  EXPECT_EQ(try_lock_file(missing), LockStatus::failed);
}

TEST_F(FileLock, IsNotInheritedByOtherPrograms) { EXPECT_EQ(::fcntl(first.get(), F_GETFD), FD_CLOEXEC); }

}  // namespace
}  // namespace hanse
