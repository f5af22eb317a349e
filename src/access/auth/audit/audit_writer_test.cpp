// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_writer.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <thread>

#include "access/auth/audit/test_audit_directory.hpp"
#include "testing/saved_text.hpp"

namespace hanse::auth {
namespace {

class AuditWriting : public testing::Test, public TestAuditDirectory {};

struct stat status_of_path(const std::string& path) {
  struct stat status{};
  EXPECT_EQ(::stat(path.c_str(), &status), 0) << path;
  return status;
}

TEST_F(AuditWriting, OnlyTheOwnerHasAccess) {
  fill(1);
  EXPECT_EQ(status_of_path(path).st_mode & 0777, 0700);
  EXPECT_EQ(status_of_path(file()).st_mode & 0777, 0600);
}

TEST_F(AuditWriting, RootKeepsTheOwnerOfTheNode) {
  if (::geteuid() != 0 || ::chown(parent.path().c_str(), 4321, 4322) != 0) GTEST_SKIP() << "needs root";
  fill(6, kSmallFile);
  for (const std::string& created : {path, file(1), file(6)}) {
    EXPECT_EQ(status_of_path(created).st_uid, 4321);
    EXPECT_EQ(status_of_path(created).st_gid, 4322);
  }
}

TEST_F(AuditWriting, DoesNotFollowASymbolicLink) {
  std::filesystem::create_directory(path);
  std::ofstream(parent.path() / "other") << "text";
  std::filesystem::create_symlink(parent.path() / "other", file());
  EXPECT_THROW(fill(1), std::logic_error);
  EXPECT_EQ(read(), "text");
}

TEST_F(AuditWriting, RecordsALineThatIsTornAtAnyByte) {
  fill(2);
  const std::string whole = read();
  const std::size_t second = whole.find('\n') + 1;
  for (std::size_t size = second + 1; size < whole.size() - 1; ++size) {
    write(whole.substr(0, size));
    ASSERT_EQ(problem(), "");
    ASSERT_EQ(verify().torn_lines, 1);
    fill(1);
    ASSERT_EQ(problem(), "");
    ASSERT_EQ(verify().torn_lines, 1);
    ASSERT_EQ(verify().records, 3);
    ASSERT_TRUE(search().at(1).event.detail.ends_with(": " + whole.substr(second, size - second)));
  }
}

TEST_F(AuditWriting, RecordsTheZerosThatAPowerFailureLeaves) {
  fill(5, kSmallFile);
  write(std::string(200'000, '\0'), 6);
  EXPECT_EQ(problem(), "");
  fill(1);
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 7);
  EXPECT_EQ(search().at(1).event.detail, "replaces 200000 bytes of an interrupted write: ");
}

TEST_F(AuditWriting, KeepsARecordThatLacksOnlyItsLineFeed) {
  fill(2);
  write(read().substr(0, read().size() - 1));
  fill(1);
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 3);
  EXPECT_EQ(verify().torn_lines, 0);
}

TEST_F(AuditWriting, ContinuesInAnEmptyNewestFile) {
  fill(5, kSmallFile);
  write("", 6);
  fill(1, kSmallFile);
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 6);
}

TEST_F(AuditWriting, ContinuesAfterDamageWithoutHidingIt) {
  fill(2);
  write(read() + "damage\n");
  fill(1);
  EXPECT_EQ(problem(), "3: the line is not an audit record");
  EXPECT_EQ(search().at(1).event.action, kAuditDamage);
}

TEST_F(AuditWriting, RejectsAFileInAnotherEncoding) {
  fill(2);
  write(as_utf16(read(), true, true));
  const std::string entry = entry_of({});
  std::string_view entries = entry;
  EXPECT_EQ(AuditWriter(path).append(entries).error().code, Code::corrupt);
}

TEST_F(AuditWriting, MakesTruncationDuringItsLifetimeEvident) {
  AuditWriter writer(path);
  for (int i = 0; i < 3; ++i) append(writer, {});
  edit_lines([](std::vector<std::string>& lines) { lines.resize(1); });
  append(writer, {});
  EXPECT_TRUE(problem().contains("records 2 to 3 are missing")) << problem();
}

TEST_F(AuditWriting, ContinuesTheChainIfAllFilesAreMovedAway) {
  AuditWriter writer(path);
  append(writer, {});
  const AuditHead moved = writer.head();
  std::filesystem::remove_all(path);
  append(writer, {});
  EXPECT_EQ(search().back().event.action, kAuditLoss);
  EXPECT_EQ(search().back().previous, moved.hash);
  EXPECT_EQ(verify().first_sequence, 2);
}

TEST_F(AuditWriting, TwoWritersAndAReaderShareOneChain) {
  const auto write_as = [this](const char* caller) {
    AuditWriter writer(path, 20'000);
    for (int i = 0; i < 300; ++i) {
      append(writer, {.caller = caller});
      std::this_thread::yield();
    }
  };
  {
    const std::jthread first(write_as, "first");
    const std::jthread second(write_as, "second");
    for (int i = 0; i < 20; ++i) EXPECT_EQ(problem(), "");
  }
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 600);
  EXPECT_EQ(search({.caller = "second", .limit = 1000}).size(), 300);
}

TEST_F(AuditWriting, NoticesAFileThatAnotherWriterStarted) {
  AuditWriter writer(path);
  for (int i = 0; i < 6; ++i) append(writer, {});
  fill(1, kSmallFile);
  append(writer, {});
  EXPECT_EQ(list_audit_files(path).value(), (std::vector<std::uint64_t>{1, 7}));
  EXPECT_EQ(problem(), "");
  EXPECT_EQ(verify().records, 8);
}

}  // namespace
}  // namespace hanse::auth
