// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/directories.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

TEST(Directories, CreatesParentsAndAcceptsAnExistingDirectory) {
  const TemporaryFolder root("directories");
  EXPECT_TRUE(make_directories(root.path() / "a/b"));
  EXPECT_TRUE(make_directories(root.path() / "a/b"));
  EXPECT_TRUE(std::filesystem::is_directory(root.path() / "a/b"));
}

TEST(Directories, RenamingReplacesTheTarget) {
  const TemporaryFolder root("directories");
  const std::string from = root.path() / "from", to = root.path() / "to";
  for (const auto rename : {rename_path, publish_path}) {
    ASSERT_TRUE(write_small_file(from, "new", kPublicMode, false));
    ASSERT_TRUE(write_small_file(to, "old", kPublicMode, false));
    EXPECT_TRUE(rename(from, to));
    EXPECT_EQ(read_small_file(to).value(), "new");
  }
}

TEST(Directories, ErrorsNameThePath) {
  const TemporaryFolder root("directories");
  const std::string missing = root.path() / "missing", file = root.path() / "file";
  ASSERT_TRUE(write_small_file(file, "", kPublicMode, false));
  EXPECT_EQ(make_directories(file + "/a").error().text, "cannot create " + file + "/a: Not a directory");
  EXPECT_EQ(rename_path(missing, file).error().text, "cannot rename " + missing + ": No such file or directory");
  EXPECT_EQ(publish_path(missing, file).error().text, "cannot create " + file + ": No such file or directory");
}

}  // namespace
}  // namespace hanse
