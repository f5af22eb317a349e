// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/audit/audit_checkpoint.hpp"

#include <gtest/gtest.h>

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/test_audit_directory.hpp"

namespace hanse::auth {
namespace {

// A log of records 1 to 13, in the files 1, 6 and 11, whose writer has saved a checkpoint and is still running.
struct CheckpointedLog : TestAuditDirectory {
  CheckpointedLog() {
    fill(13, kSmallFile);
    writer.sync().value();
  }
  std::string loss() const { return find_audit_loss(path).value(); }
  std::string acknowledge() const { return acknowledge_audit_loss(path, {.caller = "ann", .detail = "INC-1"}).value(); }
  void replace_with(int count) const {
    std::filesystem::remove_all(path);
    const TestAuditDirectory other;
    other.fill(count, kSmallFile, "new");
    std::filesystem::copy(other.path, path);
  }

  AuditWriter writer{path};
};

struct LogAccident {
  const char* description;
  void (*cause)(const CheckpointedLog& log);
  bool leaves_valid_chain = true;
};

using LogLines = std::vector<std::string>;

const LogAccident kLogAccidents[] = {
    {"11 to 13 are missing", [](const CheckpointedLog& log) { std::filesystem::remove(log.file(11)); }},
    {"1 to 13 are missing", [](const CheckpointedLog& log) { std::filesystem::remove_all(log.path); }},
    {"11 to 13 are missing", [](const CheckpointedLog& log) { log.write("", 11); }},
    {"13 to 13 are missing",
     [](const CheckpointedLog& log) { log.edit_lines([](LogLines& all) { all.pop_back(); }, 11); }},
    {"12 to 13 are missing", [](const CheckpointedLog& log) { log.write(log.read(11).substr(0, 300), 11); }},
    {"are missing", [](const CheckpointedLog& log) { log.replace_with(3); }},
    {"was replaced", [](const CheckpointedLog& log) { log.replace_with(14); }},
    {"damaged", [](const CheckpointedLog& log) { std::ofstream(audit_checkpoint_file(log.path)) << "\xff"; }},
    {"6 to 10 are missing", [](const CheckpointedLog& log) { std::filesystem::remove(log.file(6)); }, false},
    {"altered at record 11",
     [](const CheckpointedLog& log) {
       const auto written = std::filesystem::last_write_time(log.file(11));
       log.edit_lines([](LogLines& all) { all[0].replace(all[0].find("act11"), 5, "act99"); }, 11);
       std::filesystem::last_write_time(log.file(11), written + std::chrono::seconds(1));
     },
     false},
};

TEST(AuditCheckpoint, ALossIsReportedUntilItIsAcknowledged) {
  for (const bool is_running : {true, false}) {
    for (const LogAccident& accident : kLogAccidents) {
      SCOPED_TRACE(fmt::format("{}, running: {}", accident.description, is_running));
      CheckpointedLog log;
      accident.cause(log);
      EXPECT_TRUE(log.loss().contains(accident.description)) << log.loss();
      EXPECT_NE(log.problem(), "");

      if (!is_running) log.writer = AuditWriter(log.path);
      log.append(log.writer, {});
      ASSERT_TRUE(log.writer.sync());
      ASSERT_TRUE(log.writer.open_loss());
      EXPECT_GT(log.writer.open_loss()->sequence, 13);
      EXPECT_TRUE(log.loss().contains(accident.description)) << log.loss();
      EXPECT_NE(log.problem(), "");

      EXPECT_TRUE(log.acknowledge().contains(accident.description));
      ASSERT_TRUE(log.writer.sync());
      EXPECT_FALSE(log.writer.open_loss());
      EXPECT_EQ(log.loss(), "");
      EXPECT_EQ(log.search().at(0).event.detail, "INC-1");
      EXPECT_EQ(log.problem().empty(), accident.leaves_valid_chain) << log.problem();
      EXPECT_EQ(log.search({.text = std::string(kAuditLoss)}).size(), 1);
    }
  }
}

TEST(AuditCheckpoint, ARunningWriterNeedsNoCheckpointFile) {
  CheckpointedLog log;
  std::filesystem::remove_all(log.path);
  std::filesystem::remove(audit_checkpoint_file(log.path));
  ASSERT_TRUE(log.writer.sync());
  EXPECT_NE(log.loss(), "");
}

TEST(AuditCheckpoint, RemovingTheCheckpointOrTheLossRecordEndsNoAlert) {
  CheckpointedLog log;
  std::filesystem::remove(log.file(11));
  ASSERT_TRUE(log.writer.sync());
  std::filesystem::remove(audit_checkpoint_file(log.path));
  EXPECT_NE(log.loss(), "");
  log.fill(6, log.kSmallFile);
  ASSERT_TRUE(AuditWriter(log.path).sync());
  for (const std::uint64_t first : {1, 6, 14}) std::filesystem::remove(log.file(first));
  ASSERT_FALSE(list_audit_files(log.path).value().empty());
  EXPECT_TRUE(log.loss().contains("records 14 to")) << log.loss();
}

TEST(AuditCheckpoint, ALossThatACommandFindsFirstIsRecordedOnce) {
  CheckpointedLog log;
  std::filesystem::remove(log.file(11));
  EXPECT_NE(log.acknowledge(), "");
  ASSERT_TRUE(log.writer.sync());
  EXPECT_FALSE(log.writer.open_loss());
  EXPECT_EQ(log.verify().losses, 1);
}

TEST(AuditCheckpoint, AnAcknowledgementDoesNotVouchForALostHead) {
  CheckpointedLog log;
  const AuditHead head = log.writer.head();
  const std::string saved = log.read(11);
  std::filesystem::remove(log.file(11));
  EXPECT_NE(log.acknowledge(), "");
  EXPECT_TRUE(log.problem({.heads = {head}}).contains("lacks record 13"));
  log.write(saved, 11);
  EXPECT_EQ(log.problem({.heads = {head}}), "");
  for (const std::uint64_t first : {1, 6, 11}) std::filesystem::remove(log.file(first));
  EXPECT_TRUE(log.problem({.heads = {head}}).contains("no head can be compared"));
}

TEST(AuditCheckpoint, ArchivingCopyingAndOlderWritersAreNoLoss) {
  CheckpointedLog log;
  log.fill(4, log.kSmallFile);  // Like an older release, this saves no checkpoint.
  log.edit_lines([](LogLines& all) { all[0] += '\r'; }, 6);
  std::filesystem::remove(log.file(1));
  EXPECT_EQ(log.problem(), "");
  ASSERT_TRUE(log.writer.sync());
  EXPECT_EQ(log.problem(), "");
  EXPECT_EQ(log.search().at(0).event.detail, "records 1 to 5 were moved away or deleted");
  EXPECT_EQ(log.acknowledge(), "");
}

}  // namespace
}  // namespace hanse::auth
