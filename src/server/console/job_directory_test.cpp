// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/job_directory.hpp"

#include <gtest/gtest.h>
#include <linux/magic.h>
#include <sys/vfs.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::console {
namespace {

TEST(JobDirectory, IsInMemoryOnAnEncryptedNodeAndLeavesNothingBehind) {
  namespace fs = std::filesystem;
  const TemporaryFolder node("job");
  ASSERT_TRUE(write_small_file(node.path() / "encryption.ini", "", kSecretMode, false));
  for (const char* name : {"console/reconcile", "console/tasks/.job-1"}) {
    const std::string path = node.path() / name;
    ASSERT_TRUE(create_job_directory(path));
    const fs::path abandoned = fs::read_symlink(path);
    ASSERT_TRUE(write_small_file(path + "/upload", "payments", kSecretMode, false));
    struct statfs file_system{};
    ASSERT_EQ(::statfs(abandoned.c_str(), &file_system), 0);
    EXPECT_EQ(file_system.f_type, TMPFS_MAGIC);

    ASSERT_TRUE(create_job_directory(path));
    EXPECT_FALSE(fs::exists(abandoned));
    const fs::path current = fs::read_symlink(path);
    remove_job_directory(path);
    EXPECT_FALSE(fs::exists(current));
    EXPECT_FALSE(fs::is_symlink(path));
  }
}

}  // namespace
}  // namespace hanse::console
