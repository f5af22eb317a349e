// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/process.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

TEST(Process, CapturesOutputAndStatus) {
  const auto result = run_program({.argv = {"sh", "-c", "cat; echo out; echo err >&2; exit 3"}}, {}).value();
  EXPECT_FALSE(result.succeeded);
  EXPECT_EQ(result.output, "out\n");
  EXPECT_EQ(result.errors, "err\n");
  EXPECT_TRUE(run_program({.argv = {"true"}}, {}).value().succeeded);
}

TEST(Process, ReportsAMissingProgramAndATimeout) {
  EXPECT_EQ(run_program({.argv = {"hanse-no-such-program"}}, {}).error().code, Code::not_found);
  EXPECT_EQ(run_program({.argv = {"sleep", "60"}, .timeout = std::chrono::seconds(0)}, {}).error().code, Code::timeout);
}

TEST(Process, GetsItsEnvironmentDirectoryFilesAndGroup) {
  const TemporaryFolder directory("process");
  const std::string log = directory.path() / "log";
  const auto child = spawn_process({.argv = {"sh", "-c", "echo $A$HOME * >&2"},
                                    .environment = std::vector<std::string>{"A=a"},
                                    .directory = directory.path(),
                                    .files = {{.path = "/dev/null", .flags = O_RDONLY},
                                              {.path = log, .flags = O_WRONLY | O_CREAT, .mode = kSecretMode},
                                              {.descriptor = STDOUT_FILENO}},
                                    .has_own_process_group = true});
  ASSERT_TRUE(child);
  EXPECT_EQ(::waitpid(-*child, nullptr, 0), *child);
  EXPECT_EQ(read_small_file(log).value(), "a log\n");
}

}  // namespace
}  // namespace hanse
