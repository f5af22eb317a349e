// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/lock/node_lock.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse::node {
namespace {

struct Folder {
  TemporaryFolder made{"node-process"};
  std::string path = made.path().string();
};

TEST(NodeProcess, IsTheHolderOfTheLockAndNobodyAfterIt) {
  const Folder folder;
  EXPECT_FALSE(running_process(folder.path).has_value());
  int ready[2], finish[2];
  ASSERT_EQ(::pipe(ready), 0);
  ASSERT_EQ(::pipe(finish), 0);
  const pid_t child = ::fork();
  if (child == 0) {
    auto lock = NodeLock::take(folder.path);
    char byte = lock.has_value();
    (void)!::write(ready[1], &byte, 1);
    (void)!::read(finish[0], &byte, 1);
    byte = lock->tell_serving().has_value();
    (void)!::write(ready[1], &byte, 1);
    (void)!::read(finish[0], &byte, 1);
    ::_exit(0);
  }
  char byte = 0;
  ASSERT_EQ(::read(ready[0], &byte, 1), 1);
  EXPECT_EQ(byte, 1);
  EXPECT_EQ(running_process(folder.path), child);
  EXPECT_FALSE(is_serving(folder.path));
  ASSERT_EQ(::write(finish[1], &byte, 1), 1);
  ASSERT_EQ(::read(ready[0], &byte, 1), 1);
  EXPECT_EQ(byte, 1);
  EXPECT_TRUE(is_serving(folder.path));
  EXPECT_EQ(running_process(folder.path), child);
  std::filesystem::permissions(folder.path, std::filesystem::perms(0711));
  const pid_t somebody = ::fork();  // who may only read the file
  if (somebody == 0)
    ::_exit((::geteuid() != 0 || ::setuid(65'534) == 0) && running_process(folder.path) == child ? 0 : 1);
  int status = 1;
  ::waitpid(somebody, &status, 0);
  EXPECT_EQ(status, 0);
  const auto second = NodeLock::take(folder.path);
  ASSERT_FALSE(second.has_value());
  EXPECT_EQ(second.error().code, Code::in_use);
  EXPECT_NE(second.error().text.find(std::to_string(child)), std::string::npos);
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  EXPECT_TRUE(std::filesystem::exists(folder.path + "/node.pid"));      // left behind, and believed by nobody
  EXPECT_FALSE(running_process(folder.path).has_value());
  EXPECT_FALSE(is_serving(folder.path));
}

TEST(NodeProcess, DoesNotRunWhileItIsBeingKilled) {
  const std::string_view runs = "12 (a ) b) S 1 12 12 0 -1 4194304 100 0",
                         exits = "12 (a ) b) R 1 12 12 0 -1 4194308 100 0";
  const std::string_view quiet = "SigPnd:\t0000000000000000\nShdPnd:\t0000000000000000\n";
  EXPECT_FALSE(is_ending(runs, quiet));
  EXPECT_TRUE(is_ending(exits, quiet));
  EXPECT_TRUE(is_ending(runs, "SigPnd:\t0000000000000100\nShdPnd:\t0000000000000000\n"));
  EXPECT_TRUE(is_ending(runs, "SigPnd:\t0000000000000000\nShdPnd:\t0000000000000100\n"));
  EXPECT_FALSE(is_ending(runs, "SigPnd:\t0000000000004000\nShdPnd:\t0000000000000000\n"))
      << "SIGTERM: it stops in good order";
  EXPECT_FALSE(is_ending("12 (hanse) Z 1 12 12 0 -1 4194316 100 0", quiet)) << "its files are closed";
  EXPECT_FALSE(is_ending("12 (hanse) Z 1 12 12 0 -1 4194316 100 0", "Threads:\t1\n"));
  EXPECT_TRUE(is_ending("12 (hanse) Z 1 12 12 0 -1 4194316 100 0", "Threads:\t12\n")) << "its threads keep files open";
  EXPECT_FALSE(is_ending("", "")) << "there is no such process";
}

TEST(NodeProcess, MayHaveAsManyFilesOpenAsItsHardLimitSays) {
  rlimit before{}, after{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
  const rlimit low{256, before.rlim_max};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &low), 0);
  allow_open_files();
  ::getrlimit(RLIMIT_NOFILE, &after);
  ::setrlimit(RLIMIT_NOFILE, &before);
  EXPECT_EQ(after.rlim_cur, before.rlim_max);
}

TEST(NodeLock, StaysWhenItsOwnProcessAsksWhoHasIt) {
  const Folder folder;
  auto lock = NodeLock::take(folder.path);
  ASSERT_TRUE(lock.has_value());
  ASSERT_TRUE(lock->tell_serving().has_value());
  EXPECT_FALSE(running_process(folder.path + "/.").has_value());
  EXPECT_FALSE(is_serving(folder.path));
  const pid_t child = ::fork();
  if (child == 0) ::_exit(running_process(folder.path) == ::getppid() && is_serving(folder.path) ? 0 : 1);
  int status = 1;
  ::waitpid(child, &status, 0);
  EXPECT_EQ(status, 0);
}

TEST(NodeLock, AProcessThatEndsWhileItStartsNeverServes) {
  const TemporaryFolder folder("lock");
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    for (int i = 0; i < 2'000; ++i) static_cast<void>(NodeLock::take(folder.path()));
    ::_exit(0);
  }
  int serving_count = 0;
  while (::waitpid(child, nullptr, WNOHANG) == 0) serving_count += is_serving(folder.path()) ? 1 : 0;
  EXPECT_EQ(serving_count, 0);
}

}  // namespace
}  // namespace hanse::node
