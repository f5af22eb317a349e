// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/file_sink.hpp"

#include <sstream>

#include "apps/export/model/sink_conformance.hpp"
#include "apps/export/streams/manifest.hpp"
#include "apps/export/streams/table_file.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::exporter::conformance {
namespace {

struct FileSinkTest : testing::TestWithParam<FileFormat> {
  std::ptrdiff_t file_count(const char* directory) const {
    return std::ranges::count_if(std::filesystem::directory_iterator(root / directory),
                                 [](const auto& entry) { return entry.path().filename() != "schema.parquet"; });
  }

  TemporaryFolder folder{"file-sink"};
  std::filesystem::path root = folder.path() / "out";
  OpenSink open = [this](SinkAccess access) { return open_file_sink({GetParam(), root}, access); };
  TablePtr notes = notes_table();
};

INSTANTIATE_TEST_SUITE_P(Parquet, FileSinkTest, testing::Values(FileFormat::parquet));
INSTANTIATE_TEST_SUITE_P(Csv, FileSinkTest, testing::Values(FileFormat::csv));

TEST_P(FileSinkTest, KeepsState) { check_state_survives_reopening(open); }
TEST_P(FileSinkTest, RejectsAStaleRevision) { check_stale_revision_is_rejected(open); }
TEST_P(FileSinkTest, RejectsAChangedTable) { check_changed_table_is_rejected(open); }
TEST_P(FileSinkTest, StoresExtremeValues) { check_extreme_values(open); }
TEST_P(FileSinkTest, StoresTheLargestRows) { check_largest_rows(open); }
TEST_P(FileSinkTest, StoresTheWidestTables) { check_widest_tables(open); }
TEST_P(FileSinkTest, ScansARange) { check_scan(open); }

TEST_P(FileSinkTest, AReaderCreatesNothing) {
  EXPECT_TRUE(scan_lines(open, notes).empty());
  EXPECT_FALSE(exists(root));
}

TEST_P(FileSinkTest, DescribesAnEmptyParquetTable) {
  open_writer(open, {notes});
  const auto no_rows = [](const Rows& rows) {
    EXPECT_EQ(rows.size(), 0U);
    return Result<void>();
  };
  EXPECT_EQ(read_parquet_table(root / "notes/schema.parquet", notes, no_rows).has_value(),
            GetParam() == FileFormat::parquet);
}

TEST_P(FileSinkTest, RejectsASecondWriter) {
  const auto first = open_writer(open, {});
  EXPECT_EQ(error_code(open(SinkAccess::write)), Code::in_use);
}

TEST_P(FileSinkTest, PublishesACommittedFileOnReopening) {
  auto sink = open_writer(open, {notes});
  remove_all(root / "notes");
  write_small_file(root / "notes", "blocks the rename", kPublicMode).value();
  EXPECT_EQ(error_code(sink->commit(batch_of(notes, 1, {"a"}), 0)), Code::io);
  sink.reset();
  remove(root / "notes");
  EXPECT_EQ(scan_lines(open, notes).size(), 1U);
  EXPECT_EQ(open(SinkAccess::write).value()->load().value().revision, 1U);
  EXPECT_EQ(file_count("notes"), 1);
}

TEST_P(FileSinkTest, FailsToScanTheBlocksOfAMovedFile) {
  const auto writer = open_writer(open, {notes});
  writer->commit(batch_of(notes, 1, {"a"}), 0).value();
  rename(root / "notes", root / "loaded");
  writer->commit(batch_of(notes, 2, {"b"}), 1).value();
  const auto reader = open(SinkAccess::read).value();
  const auto ignore = [](const Rows&) { return Result<void>(); };
  EXPECT_TRUE(reader->scan(notes, 2, 2, ignore));
  const auto scanned = reader->scan(notes, 1, 2, ignore);
  ASSERT_FALSE(scanned);
  EXPECT_TRUE(scanned.error().text.contains("was moved or deleted"));
}

TEST_P(FileSinkTest, DiscardsAnUncommittedFile) {
  open_writer(open, {notes});
  write_small_file(root / ".hanse/staging/000000000001-000000000009-000000000001.notes.staged", "", kPublicMode)
      .value();
  EXPECT_TRUE(scan_lines(open, notes).empty());
  expect_round_trip(open, batch_of(notes, 1, {"a"}));
  EXPECT_EQ(file_count("notes"), 1);
  EXPECT_EQ(file_count(".hanse/staging"), 0);
}

TEST_P(FileSinkTest, DoesNotDuplicateFilesAfterTheManifestIsLost) {
  expect_round_trip(open, batch_of(notes, 1, {"a"}));
  remove_all(root / ".hanse");
  EXPECT_EQ(error_code(open_writer(open, {})->create_tables({&notes, 1})), Code::bad_config);
}

TEST_P(FileSinkTest, RejectsTheManifestOfAnotherSinkOrVersion) {
  auto manifest = Manifest::open(root / ".hanse", "webhook", SinkAccess::write).value();
  EXPECT_EQ(error_code(open(SinkAccess::read)), Code::bad_config);
  manifest.write({{"meta", {{"format", "2"}}}}).value();
  EXPECT_EQ(error_code(open(SinkAccess::read)), Code::newer_data);
}

TEST(CsvTable, WritesAChangeLogWithGuardedTextAndUniqueColumns) {
  Rows rows = batch_of(history_table("t", {{"_deleted"}}), 1, {"", "=1"}).tables.front();
  rows.add_integer(1);
  rows.add_null();
  rows.end_row(true);
  std::ostringstream csv;
  write_csv_table(csv, to_change_log(rows, 7));
  EXPECT_EQ(csv.str(),
            "block_number,_deleted,_revision,_sequence,_deleted_\n1,\"\",7,0,false\n2,'=1,7,1,false\n1,,7,2,true\n");
}

TEST(CsvTable, RejectsDamagedRows) {
  const auto ignore = [](const Rows&) { return Result<void>(); };
  for (const std::string row : {"1,a", "1\n", "1,a,b\n", "x,a\n", "1,\"a\n", "1,a\"b\"\n", "1,\"a\"b\n"}) {
    std::istringstream csv("block_number,note\n" + row);
    EXPECT_EQ(error_code(read_csv_table(csv, "test", notes_table(), ignore)), Code::corrupt) << row;
  }
}

}  // namespace
}  // namespace hanse::exporter::conformance
