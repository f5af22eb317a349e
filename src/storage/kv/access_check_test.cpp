// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/access_check.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse::kv {
namespace {

constexpr uid_t kNobody = 65'534;

// What check_access says to another user; "" when nothing is wrong.
std::string said_to_nobody(const std::string& path) {
  int ends[2];
  EXPECT_EQ(::pipe(ends), 0);
  const pid_t child = ::fork();
  if (child == 0) {
    const bool changed = ::setgid(kNobody) == 0 && ::setuid(kNobody) == 0;
    const auto good = check_access(path);
    const std::string text = !changed ? "still root" : good ? "" : good.error().text;
    ::_exit(::write(ends[1], text.data(), text.size()) == static_cast<ssize_t>(text.size()) ? 0 : 1);
  }
  ::close(ends[1]);
  std::string text(4096, '\0');
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(::read(ends[0], text.data(), text.size()), 0)));
  ::close(ends[0]);
  ::waitpid(child, nullptr, 0);
  return text;
}

class AccessCheck : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "changing file ownership requires root";
    std::filesystem::create_directories(data_);
    for (const char* name : {"/000012.sst", "/LOCK"})
      std::ofstream(data_ + name) << "rows", give(data_ + name, kNobody, 0600);
    give(data_, kNobody, 0700);
    ::chmod(folder_.path().c_str(), 0711);
  }
  static void give(const std::string& path, uid_t user, mode_t mode) {
    EXPECT_EQ(::chown(path.c_str(), user, user), 0);
    EXPECT_EQ(::chmod(path.c_str(), mode), 0);
  }
  TemporaryFolder folder_{"access"};
  std::string data_ = (folder_.path() / "data").string();
};

TEST_F(AccessCheck, SaysNothingOfWhatIsInOrderOrNotThere) {
  EXPECT_EQ(said_to_nobody(data_), "");
  EXPECT_EQ(said_to_nobody(data_ + ".lost"), "");
}

TEST_F(AccessCheck, NamesTheOwnerOfATableAndTheCommandThatMendsTheStore) {
  give(data_ + "/000012.sst", 0, 0600);
  const std::string said = said_to_nobody(data_);
  EXPECT_NE(said.find(data_ + "/000012.sst belongs to root"), std::string::npos) << said;
  EXPECT_NE(said.find("'chown -R nobody " + data_ + "'"), std::string::npos) << said;
}

TEST_F(AccessCheck, TellsAFolderThatItMayNotEnterFromOneThatIsGone) {
  give(data_, 0, 0700);
  EXPECT_NE(said_to_nobody(data_).find("belongs to root"), std::string::npos);
  ::chmod(folder_.path().c_str(), 0700);
  const std::string said = said_to_nobody(data_);
  EXPECT_NE(said.find("'chmod o+x " + folder_.path().string() + "'"), std::string::npos) << said;
}

}  // namespace
}  // namespace hanse::kv
