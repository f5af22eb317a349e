// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// tests/e2e/pki.mjs kills real commands. These tests copy a directory in the middle of a commit instead.
#include "node/journal/change_journal.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

class JournalRecovery : public testing::Test {
 protected:
  // Leaves in `crashed` what a kill just before the commit line would leave.
  void SetUp() override {
    fs::create_directory(live);
    std::ofstream(live / "replaced") << "old";
    std::ofstream(live / "removed") << "old";
    auto journal = ChangeJournal::open(live, "test").value();
    const FileWrites files{
        {live / "replaced", "new", kPublicMode}, {live / "removed", ""}, {live / "sub/added", "new", kSecretMode}};
    ASSERT_TRUE(journal.commit("change", {"step"}, files, [&] {
      fs::copy(live, crashed, fs::copy_options::recursive);
      return Result<void>();
    }));
    EXPECT_TRUE(interrupted_changes(live).value().empty()) << "a running command is not interrupted";
    journal.finish();
  }
  void append_to_journal(const char* text) const { std::ofstream(crashed / "test.journal", std::ios::app) << text; }
  static std::ptrdiff_t entry_count(const fs::path& path) {
    return std::distance(fs::recursive_directory_iterator(path), fs::recursive_directory_iterator());
  }

  TemporaryFolder root{"journal"};
  fs::path live = root.path() / "live", crashed = root.path() / "crashed";
};

TEST_F(JournalRecovery, AFinishedChangeLeavesOnlyItsFiles) {
  EXPECT_EQ(read_small_file(live / "sub/added").value(), "new");
  EXPECT_EQ(entry_count(live), 3);
}

TEST_F(JournalRecovery, RollsBackWhenTheCommitLineIsTorn) {
  append_to_journal("comm");
  EXPECT_FALSE(ChangeJournal::open(crashed, "test").value().pending());
  EXPECT_EQ(read_small_file(crashed / "replaced").value(), "old");
  EXPECT_EQ(entry_count(crashed), 2);
}

TEST_F(JournalRecovery, AnotherTopicRollsFilesForwardAndLeavesTheRecordPending) {
  append_to_journal("commit\n");
  ASSERT_TRUE(ChangeJournal::open(crashed, "other"));
  EXPECT_EQ(read_small_file(crashed / "replaced").value(), "new");
  EXPECT_FALSE(fs::exists(crashed / "removed"));
  EXPECT_EQ(interrupted_changes(crashed).value().at(0).state, std::vector<std::string>{"step"});
}

TEST_F(JournalRecovery, KeepsAnEditMadeAfterTheInterruption) {
  append_to_journal("commit\n");
  std::ofstream(crashed / "replaced") << "edited";
  const auto journal = ChangeJournal::open(crashed, "test");
  ASSERT_FALSE(journal);
  EXPECT_EQ(journal.error().code, Code::refused);
  EXPECT_EQ(read_small_file(crashed / "replaced").value(), "edited");
}

}  // namespace
}  // namespace hanse::node
