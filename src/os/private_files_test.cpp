// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/private_files.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/temporary_folder.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

class PrivateFiles : public testing::Test {
 protected:
  static constexpr uid_t kNobody = 65'534;

  PrivateFiles() { restrict_new_files(); }
  ~PrivateFiles() override { ::umask(original_umask_); }

  std::string at(const char* name) const { return directory_.path() / name; }
  struct stat status_of(const char* name) const {
    struct stat status{};
    EXPECT_EQ(::stat(at(name).c_str(), &status), 0) << name;
    return status;
  }
  mode_t mode_of(const char* name) const { return status_of(name).st_mode & ALLPERMS; }

  const mode_t original_umask_ = ::umask(022);
  const TemporaryFolder directory_{"private"};
};

TEST_F(PrivateFiles, OnlyWhatIsSharedFollowsTheInitialUmask) {
  ASSERT_TRUE(make_shared_directory(at("chains/first")));
  ASSERT_TRUE(make_directories(at("chains/first/node0")));
  ASSERT_TRUE(write_small_file(at("chains/first/proof"), "", kPublicMode, false));
  EXPECT_EQ(mode_of("chains"), 0755U);
  EXPECT_EQ(mode_of("chains/first"), 0755U);
  EXPECT_EQ(mode_of("chains/first/node0"), 0700U);
  EXPECT_EQ(mode_of("chains/first/proof"), 0600U);
  EXPECT_FALSE(shares_only_with_group());
}

TEST_F(PrivateFiles, AnExistingDirectoryIsRestrictedThroughALink) {
  ASSERT_TRUE(make_shared_directory(at("volume")));
  std::filesystem::create_directory_symlink(at("volume"), at("data"));
  EXPECT_TRUE(restrict_directory(at("data")));
  EXPECT_EQ(mode_of("volume"), 0700U);
  EXPECT_TRUE(restrict_directory(at("missing")));
}

TEST_F(PrivateFiles, RootLeavesAnotherUsersDirectoryUsable) {
  if (::geteuid() != 0) GTEST_SKIP() << "changing file ownership requires root";
  ASSERT_TRUE(make_shared_directory(at("node")));
  ASSERT_EQ(::chown(at("node").c_str(), kNobody, kNobody), 0);
  EXPECT_TRUE(restrict_directory(at("node")));
  EXPECT_EQ(mode_of("node"), 0755U);
  ASSERT_TRUE(write_small_file(at("node/status"), "stopped", kPublicMode, false));
  ASSERT_TRUE(write_small_file(at("node/key"), "secret", kSecretMode, false));
  EXPECT_EQ(status_of("node/status").st_uid, kNobody);
  EXPECT_EQ(status_of("node/key").st_uid, 0U);
}

}  // namespace
}  // namespace hanse
