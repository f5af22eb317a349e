// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/installation.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>

#include "apps/deploy/agent/observation.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

namespace fs = std::filesystem;

// A process fails to start if its configuration says "crash". A file named "lose-power" ends the agent during a start.
constexpr const char* kMockSystemctl = R"sh(#!/bin/sh
cd "${0%/*}"
case $2 in
  show) cat active enabled 2>/dev/null; echo "InvocationID=$(wc -l <starts)" ;;
  enable) mkdir -p units/default.target.wants; echo UnitFileState=enabled >enabled ;;
  disable) rm enabled ;;
  stop) rm -f active ;;
  start)
    [ ! -e lose-power ] || { rm lose-power; kill -KILL $PPID; exit; }
    cat data/node0/config.ini >>starts
    if grep -q crash data/node0/config.ini; then echo ActiveState=failed; else echo ActiveState=active; fi >active ;;
esac
)sh";

struct HostInstallation : testing::Test {
  void SetUp() override {
    ASSERT_TRUE(write_small_file(root + "/systemctl", kMockSystemctl, 0755));
    for (const char* tool : {"/loginctl", "/journalctl"})
      ASSERT_TRUE(write_small_file(root + tool, "#!/bin/sh\n", 0755));
    ASSERT_TRUE(write_small_file(root + "/starts", "", kPublicMode));
    ::setenv("PATH", (root + ":" + saved_path).c_str(), 1);
  }
  void TearDown() override { ::setenv("PATH", saved_path.c_str(), 1); }

  Result<Done> install(const std::string& release, const std::map<std::string, std::string>& files,
                       bool restarts = true) {
    return install_process(layout, {"node0", {.release = release}, files, "unit of " + release, restarts, 60, 0});
  }
  ProcessState observe() { return observe_host(layout, {{{"node0", {{"conf/new"}}}}}).value().processes.at("node0"); }
  std::string starts() const { return read_small_file(root + "/starts").value(); }

  TemporaryFolder directory{"agent"};
  const std::string root = directory.path(), saved_path = std::getenv("PATH");
  const HostLayout layout{root + "/install", root + "/data", root + "/units", true};
};

TEST_F(HostInstallation, RecordsTheReleaseThatItReplaced) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}, {"conf/old", "x"}}));
  ASSERT_TRUE(install("b", {{"config.ini", "two\n"}}));
  ASSERT_TRUE(install("b", {{"config.ini", "three\n"}}, false));
  EXPECT_EQ(starts(), "one\ntwo\n");
  EXPECT_EQ(observe().record.previous_release, "a");
  EXPECT_FALSE(fs::exists(root + "/data/node0/conf/old"));
}

TEST_F(HostInstallation, RestoresTheFilesAndTheUnitAfterACrash) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}, {"conf/old", "x"}}));
  const std::string before = encode(observe_host(layout, {}).value());
  const auto failed = install("b", {{"config.ini", "crash\n"}, {"conf/new", "y"}});
  EXPECT_TRUE(failed.error().text.ends_with("rolled back, and the process is running again.")) << failed.error().text;
  EXPECT_EQ(starts(), "one\ncrash\none\n");
  EXPECT_EQ(encode(observe_host(layout, {}).value()), before);
  EXPECT_FALSE(observe().files.contains("conf/new"));
}

TEST_F(HostInstallation, LeavesNoUnitIfTheFirstStartFails) {
  EXPECT_FALSE(install("a", {{"config.ini", "crash\n"}}));
  EXPECT_FALSE(observe().is_installed());
  EXPECT_EQ(observe().unit, "");
}

TEST_F(HostInstallation, ReturnsToTheLastWorkingStateAfterAPowerFailure) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}}));
  ASSERT_TRUE(write_small_file(root + "/lose-power", "", kPublicMode));
  ASSERT_EXIT((void)install("b", {{"config.ini", "crash\n"}}), testing::KilledBySignal(SIGKILL), "");
  EXPECT_TRUE(observe().is_interrupted);
  EXPECT_FALSE(install("b", {{"config.ini", "crash\n"}}));
  EXPECT_EQ(starts(), "one\ncrash\none\n");
  EXPECT_EQ(observe().record.release, "a");
  EXPECT_FALSE(observe().is_interrupted);
}

TEST_F(HostInstallation, SavesAHandEditedFileBeforeReplacingIt) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}}));
  ASSERT_TRUE(write_small_file(root + "/data/node0/config.ini", "mine\n", kPublicMode));
  const std::string note = install("a", {{"config.ini", "one\n"}}, false).value().note;
  EXPECT_EQ(read_small_file(note.substr(note.find(root)) + "/config.ini").value(), "mine\n");
}

TEST_F(HostInstallation, SetsAsideTheFilesThatItReplacesOrRemoves) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}, {"conf/old", "x"}, {"conf/same", "y"}}));
  ASSERT_TRUE(install("a", {{"config.ini", "two\n"}, {"conf/same", "y"}}, false));
  const fs::path copies = *fs::directory_iterator(root + "/install/state/node0/replaced");
  EXPECT_EQ(read_small_file(copies / "config.ini").value(), "one\n");
  EXPECT_EQ(read_small_file(copies / "conf/old").value(), "x");
  EXPECT_FALSE(fs::exists(copies / "conf/same"));
}

TEST_F(HostInstallation, FailsAReloadOfFilesThatTheNodeCannotLoad) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}}));
  const auto reloaded = install_process(
      layout, {"node0", {.kind = "node", .release = "a"}, {{"config.ini", "two\n"}}, "a", false, 60, 0});
  ASSERT_FALSE(reloaded);
  EXPECT_TRUE(reloaded.error().text.contains("has not loaded its files")) << reloaded.error().text;
  EXPECT_EQ(observe().files.at("config.ini"), "two\n") << "the old files were no better";
}

TEST_F(HostInstallation, NeverReportsAKeyThatWasPastedIntoAManagedFile) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}}));
  ASSERT_TRUE(write_small_file(root + "/data/node0/config.ini", "-----BEGIN PRIVATE KEY-----\nsecret\n", kPublicMode));
  EXPECT_FALSE(observe().files.at("config.ini").contains("secret"));
}

TEST_F(HostInstallation, RunsATaskWithOnlyTheOwnersRights) {
  const uid_t owner = ::geteuid() == 0 ? 65'534 : ::geteuid();
  ASSERT_EQ(::chown(root.c_str(), owner, ::getegid()), 0);
  const auto regain_root = []() -> Result<std::string> { return fmt::format("{} {}", ::setuid(0), ::geteuid()); };
  EXPECT_EQ(run_as_owner(root, 60, regain_root).value(), fmt::format("-1 {}", owner));
}

TEST_F(HostInstallation, GivesUpOnATaskThatBlocks) {
  ASSERT_EQ(::mkfifo((root + "/pipe").c_str(), 0600), 0);
  EXPECT_FALSE(run_as_owner(root, 1, [&] { return read_small_file(root + "/pipe"); }));
}

TEST_F(HostInstallation, RejectsAPathOutsideTheProcessDirectory) {
  EXPECT_EQ(install("a", {{"../escape", "x"}}).error().code, Code::bad_request);
}

TEST_F(HostInstallation, KeepsTheDirectoryOfARemovedProcess) {
  ASSERT_TRUE(install("a", {{"config.ini", "one\n"}}));
  ASSERT_TRUE(uninstall_process(layout, {"node0"}));
  EXPECT_FALSE(observe().is_running);
  EXPECT_FALSE(observe().is_installed());
  EXPECT_TRUE(fs::exists(root + "/data/node0/config.ini"));
}

}  // namespace
}  // namespace hanse::deploy
