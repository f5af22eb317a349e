// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <future>
#include <latch>

#include "apps/export/sql/catalogue.hpp"
#include "apps/export/sql/test_database.hpp"
#include "os/files.hpp"

namespace hanse::exporter::sql {
namespace {

using namespace conformance;
using SqlDatabase = TestDatabase;

TablePtr balances_table() {
  using enum ColumnType;
  return std::make_shared<Table>(
      Table{.name = "excluded",  // This is also what an upsert calls the new row.
            .kind = TableKind::mirror,
            .columns = {{"id", integer}, {"hash", hex}, {"block_number", integer, 256, true}, {"amount", big_integer}},
            .key_size = 2,
            .block_column = 2});
}

// An amount of 0 deletes the row.
void add_balance(Rows& rows, int key, int amount) {
  rows.add_integer(key % 7);
  rows.add_text(fmt::format("0x{:064x}", key / 7));
  rows.add_integer(amount);
  if (amount % 5 == 0) rows.add_null();
  else rows.add_text(std::to_string(amount));
  rows.end_row(amount == 0);
}

TEST_F(SqlDatabase, KeepsTheState) { check_state_survives_reopening(open); }
TEST_F(SqlDatabase, RejectsAStaleRevision) { check_stale_revision_is_rejected(open); }
TEST_F(SqlDatabase, RejectsAChangedTable) { check_changed_table_is_rejected(open); }
TEST_F(SqlDatabase, StoresExtremeValues) { check_extreme_values(open); }
TEST_F(SqlDatabase, StoresTheLargestRows) { check_largest_rows(open); }
TEST_F(SqlDatabase, StoresTheWidestTables) { check_widest_tables(open); }
TEST_F(SqlDatabase, ScansARange) { check_scan(open); }

// PostgreSQL receives large batches in another encoding.
TEST_F(SqlDatabase, StoresExtremeValuesInLargeBatches) {
  Batch batch = extreme_values();
  for (Rows& rows : batch.tables) {
    while (rows.size() < 1100) {
      rows.add_integer(static_cast<std::int64_t>(rows.size()));
      rows.add_null();
      rows.end_row();
    }
  }
  expect_round_trip(open, batch);
}

TEST_F(SqlDatabase, KeepsTheLastChangeOfEachKeyInAMirror) {
  const TablePtr table = balances_table();
  const auto sink = open_writer(open, {table});
  std::map<int, int> model;
  std::uint64_t revision = 0;
  int step = 0;
  for (const int count : {3, 4000, 1, 2500}) {
    Batch batch;
    for (int i = 0; i < count; ++i) {
      const int key = (++step * 37) % 1501;
      model[key] = step % 3 == 0 ? 0 : step;
      add_balance(batch.rows_of(table), key, model[key]);
    }
    sink->commit(batch, revision++).value();
    Rows expected(table);
    for (const auto& [key, amount] : model) {
      if (amount != 0) add_balance(expected, key, amount);
    }
    EXPECT_EQ(scan_lines(open, table), lines_of(expected));
  }
}

TEST_F(SqlDatabase, ReplacesARowOfAMirrorWithTheLargestRow) {
  const auto table = std::make_shared<Table>(*notes);
  table->kind = TableKind::mirror;
  expect_round_trip(open, batch_of(table, 1, {"a", "b"}));
  expect_round_trip(open, batch_of(table, 1, {std::string(1'000'000, 'a'), std::string(12U << 20, '\\')}));
}

TEST_F(SqlDatabase, StoresNothingOfAFailedCommit) {
  const auto sink = open_writer(open, {notes});
  sink->commit(batch_of(notes, 5000, {"a"}), 0).value();
  EXPECT_EQ(error_code(sink->commit(batch_of(notes, 0, std::vector<std::string>(20'000, "b")), 1)), Code::corrupt);
  EXPECT_EQ(open(SinkAccess::write).value()->load().value().revision, 1U);
  EXPECT_EQ(scan_lines(open, notes).size(), 1U);
}

TEST_F(SqlDatabase, LetsOneOfSeveralNewExportersCommit) {
  constexpr int kExporterCount = 4;
  const std::vector tables{notes, balances_table()};
  std::latch start(kExporterCount);
  const auto export_once = [&] {
    start.arrive_and_wait();
    const auto sink = open_writer(open, tables);
    sink->create_indexes(tables).value();
    return error_code(sink->commit(batch_of(notes, 1, {"a"}), 0));
  };
  std::vector<std::future<std::optional<Code>>> exporters(kExporterCount);
  for (auto& exporter : exporters) exporter = std::async(std::launch::async, export_once);
  std::map<std::optional<Code>, int> outcomes;
  for (auto& exporter : exporters) ++outcomes[exporter.get()];
  EXPECT_EQ(outcomes[std::nullopt], 1);
  EXPECT_EQ(outcomes[Code::in_use], kExporterCount - 1);
}

TEST_F(SqlDatabase, MakesOnlyAWriterWaitForACommitInFlight) {
  const auto successor = open_writer(open, {});
  const auto predecessor = connect();
  predecessor->begin().value();
  advance_revision(*predecessor, 0).value();
  auto loaded = std::async(std::launch::async, [&] { return successor->load().value().revision; });
  EXPECT_EQ(open(SinkAccess::read).value()->load().value().revision, 0U);
  EXPECT_EQ(loaded.wait_for(std::chrono::milliseconds(100)), std::future_status::timeout);
  predecessor->commit().value();
  EXPECT_EQ(loaded.get(), 1U);
}

TEST_F(SqlDatabase, GivesUpOnALock) {
  open_writer(open, {});
  const auto other = connect();
  other->begin().value();
  advance_revision(*other, 0).value();
  options.timeout_s = 1;
  EXPECT_EQ(error_code(open(SinkAccess::write).value()->load()), Code::timeout);
}

TEST_F(SqlDatabase, CreatesNothingForAReader) {
  EXPECT_TRUE(scan_lines(open, notes).empty());
  EXPECT_TRUE(std::filesystem::is_empty(directory.path()));
  EXPECT_FALSE(connect()->has_table("_hanse_export").value());
}

TEST_F(SqlDatabase, DoesNotAdoptAForeignTable) {
  const auto sink = open_writer(open, {});
  run(fmt::format("CREATE TABLE {} {}", name_of("notes"), connect()->table_definition(*notes)));
  EXPECT_EQ(error_code(sink->create_tables({&notes, 1})), Code::bad_config);
}

TEST_F(SqlDatabase, StopsIfATableWasDropped) {
  const auto sink = open_writer(open, {notes});
  run("DROP TABLE " + name_of("notes"));
  EXPECT_FALSE(sink->commit(batch_of(notes, 1, {"a"}), 0));
  EXPECT_EQ(error_code(open_writer(open, {})->create_tables({&notes, 1})), Code::corrupt);
}

TEST_F(SqlDatabase, StopsIfOneOfItsOwnTablesWasDropped) {
  open_writer(open, {notes});
  for (const char* table : {"_hanse_state", "_hanse_export"}) {
    run("DROP TABLE " + name_of(table));
    EXPECT_EQ(error_code(open(SinkAccess::write).value()->load()), Code::corrupt) << table;
  }
}

TEST_F(SqlDatabase, AcceptsAnAddedColumnButNotAMissingOne) {
  open_writer(open, {notes});
  run(fmt::format("ALTER TABLE {} ADD COLUMN remark text", name_of("notes")));
  expect_round_trip(open, batch_of(notes, 1, {"a"}));
  run(fmt::format("ALTER TABLE {} DROP COLUMN note", name_of("notes")));
  EXPECT_EQ(error_code(open_writer(open, {})->create_tables({&notes, 1})), Code::bad_config);
}

TEST_F(SqlDatabase, CompletesInterruptedDdl) {
  open_writer(open, {});
  run("DROP TABLE " + name_of("_hanse_export"));
  open_writer(open, {notes, balances_table()});
  run(fmt::format("UPDATE {} SET is_created = false", name_of("_hanse_tables")));
  run("DROP TABLE " + name_of("notes"));
  open_writer(open, {notes, balances_table()});
  EXPECT_TRUE(is_table_created(*connect(), *notes).value());
  EXPECT_TRUE(is_table_created(*connect(), *balances_table()).value());
}

TEST_F(SqlDatabase, RejectsANewerFormat) {
  open_writer(open, {});
  run(fmt::format("UPDATE {} SET format_version = 2", name_of("_hanse_export")));
  EXPECT_EQ(error_code(open(SinkAccess::write).value()->load()), Code::newer_data);
}

TEST_F(SqlDatabase, CreatesIndexesOnlyOnRequest) {
  const std::vector tables{balances_table(), history_table("excluded_pkey", {})};
  const std::string index = index_name("excluded", "block_number");
  const auto sink = open_writer(open, tables);
  EXPECT_FALSE(connect()->has_index("excluded", index).value());
  sink->create_indexes(tables).value();
  sink->create_indexes(tables).value();
  EXPECT_TRUE(connect()->has_index("excluded", index).value());
}

TEST(SqliteFile, MustBeAUtf8Database) {
  const TemporaryFolder directory("sql");
  const SqlOptions text{.path = directory.path() / "text"};
  write_small_file(text.path, std::string(200, 'x'), kPublicMode, false).value();
  EXPECT_EQ(error_code(open_sql_sink(text, SinkAccess::write)), Code::bad_config);

  const SqlOptions utf16{.path = directory.path() / "utf16"};
  open_sqlite(utf16, SinkAccess::write).value()->run("CREATE TABLE t (a); DROP TABLE t").value();
  std::string content = read_small_file(utf16.path).value();
  content.at(59) = 2;  // the text encoding in the file's header
  write_small_file(utf16.path, content, kPublicMode, false).value();
  EXPECT_EQ(error_code(open_sql_sink(utf16, SinkAccess::write)), Code::bad_config);
}

TEST(SqliteFile, IsNotWrittenAfterItWasDeleted) {
  const TemporaryFolder directory("sql");
  const SqlOptions options{.path = directory.path() / "hanse.db"};
  const auto sink = open_sql_sink(options, SinkAccess::write).value();
  sink->load().value();
  std::filesystem::remove(options.path);
  EXPECT_EQ(error_code(sink->commit({}, 0)), Code::io);
}

}  // namespace
}  // namespace hanse::exporter::sql
