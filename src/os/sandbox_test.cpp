// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox.hpp"

#include <gtest/gtest.h>

#include "os/files.hpp"

namespace hanse {
namespace {

Result<ProgramResult> run_script(const std::string& script, SandboxedProgram program = {}) {
  program.argv = {"/bin/bash", "-c", script};
  return run_sandboxed(program, {});
}

TEST(Sandbox, PassesInputButNotTheEnvironment) {
  ::setenv("HANSE_SANDBOX_TEST", "secret", 1);
  EXPECT_EQ(run_script("cat; echo $HANSE_SANDBOX_TEST", {.input = "rye"}).value().output, "rye\n");
}

TEST(Sandbox, AllowsOnlyReadingTheListedFiles) {
  if (!can_restrict_files()) GTEST_SKIP() << "this kernel has no Landlock";
  const std::string path = fmt::format("{}sandbox-{}", testing::TempDir(), ::getpid());
  ASSERT_TRUE(write_small_file(path, "key", kPublicMode, false));
  EXPECT_FALSE(run_script("cat " + path).value().succeeded);
  EXPECT_FALSE(run_script("echo > " + path, {.readable_paths = {path}}).value().succeeded);
  EXPECT_EQ(run_script("cat " + path, {.readable_paths = {path}}).value().output, "key");
  EXPECT_EQ(::unlink(path.c_str()), 0);  // The caller is not restricted.
}

TEST(Sandbox, DeniesSockets) {
  const std::string errors = run_script("/usr/bin/perl -e 'socket(S, 2, 1, 0) or die $!'").value().errors;
  EXPECT_TRUE(errors.contains("not permitted")) << errors;
}

TEST(Sandbox, EndsAProgramAtEachLimit) {
  EXPECT_FALSE(run_script("exec yes", {.output_bytes = 1'000}).value().succeeded);
  EXPECT_FALSE(run_script("exec tail -n1 /dev/zero", {.readable_paths = {"/dev/zero"}, .memory_bytes = 32u << 20})
                   .value()
                   .succeeded);
  EXPECT_EQ(run_script("sleep 60", {.timeout = std::chrono::seconds(1)}).error().code, Code::timeout);
}

}  // namespace
}  // namespace hanse
