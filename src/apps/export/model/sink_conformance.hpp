// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks of the contract in sink.hpp, for the tests of every sink. Each check needs an empty destination. A failed call
// throws from Result::value(), which fails the test with the error's text.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>

#include "apps/export/model/sink.hpp"
#include "apps/export/model/values.hpp"

namespace hanse::exporter::conformance {

// Opens the same destination on every call.
using OpenSink = std::function<Result<std::unique_ptr<Sink>>(SinkAccess)>;

template <class T>
std::optional<Code> error_code(const Result<T>& result) {
  return result ? std::nullopt : std::optional(result.error().code);
}

inline TablePtr history_table(std::string name, std::vector<Column> columns) {
  columns.insert(columns.begin(), {"block_number", ColumnType::integer});
  return std::make_shared<Table>(Table{.name = std::move(name), .columns = std::move(columns)});
}

inline TablePtr notes_table() { return history_table("notes", {{"note", ColumnType::text}}); }

// Returns one row per block for a table whose only other column is stored as text.
inline Batch batch_of(const TablePtr& table, std::int64_t first_block, const std::vector<std::string>& values) {
  Batch batch{.first_block = first_block, .last_block = first_block - 1};
  Rows& rows = batch.rows_of(table);
  for (const std::string& value : values) {
    rows.add_integer(++batch.last_block);
    rows.add_text(value);
    rows.end_row();
  }
  return batch;
}

// Returns a sorted line for each row. A long value is replaced by its size and hash.
inline std::vector<std::string> lines_of(const Rows& rows) {
  std::vector<std::string> lines(rows.size());
  const auto shortened = [](std::string_view text) {
    if (text.size() < 300) return fmt::format("<{}>", text);
    return fmt::format("[{} bytes, {}]", text.size(), std::hash<std::string_view>()(text));
  };
  for (std::size_t row = 0; row < rows.size(); ++row) {
    for (std::size_t i = 0; i < rows.table().columns.size(); ++i) {
      if (i > 0) lines[row] += ' ';
      if (rows.is_null(row, i)) lines[row] += "null";
      else if (is_stored_as_integer(rows.table().columns[i].type)) lines[row] += std::to_string(rows.integer(row, i));
      else lines[row] += shortened(rows.text(row, i));
    }
  }
  std::ranges::sort(lines);
  return lines;
}

inline std::vector<std::string> scan_lines(const OpenSink& open, const TablePtr& table, std::int64_t first = 0,
                                           std::int64_t last = std::numeric_limits<std::int64_t>::max()) {
  Rows all(table);
  const auto collect = [&](const Rows& rows) -> Result<void> {
    for (std::size_t row = 0; row < rows.size(); ++row) all.add_row(rows, row);
    return {};
  };
  const auto reader = open(SinkAccess::read).value();
  reader->load().value();
  reader->scan(table, first, last, collect).value();
  return lines_of(all);
}

inline std::unique_ptr<Sink> open_writer(const OpenSink& open, const std::vector<TablePtr>& tables) {
  auto sink = open(SinkAccess::write).value();
  sink->load().value();
  sink->create_tables(tables).value();
  return sink;
}

inline void expect_round_trip(const OpenSink& open, const Batch& batch) {
  std::vector<TablePtr> tables(batch.tables.size());
  std::ranges::transform(batch.tables, tables.begin(), &Rows::table_ptr);
  const auto sink = open(SinkAccess::write).value();
  const std::uint64_t revision = sink->load().value().revision;
  sink->create_tables(tables).value();
  sink->commit(batch, revision).value();
  for (const Rows& rows : batch.tables)
    EXPECT_EQ(scan_lines(open, rows.table_ptr()), lines_of(rows)) << rows.table().name;
}

inline std::vector<std::string> hostile_texts() {
  return {"",
          " ",
          "a ",
          "NULL",
          "\\N",
          "\\.",
          "\n\\.\n",
          "\\",
          "'); DROP TABLE notes; --",
          "\"`,",
          "\t\r\n\x1a",
          "=1+1",
          "'=1",
          "007",
          "1e400",
          "$1 ? %s {}",
          "\uFEFF汉😀\U0010FFFF"};
}

// Returns a table for each column type, with extreme values and a null. The names are SQL keywords.
inline Batch extreme_values() {
  Batch batch{.last_block = 100};
  const auto add = [&](const char* name, ColumnType type, const std::vector<std::string>& values,
                       std::uint16_t bits = 256) {
    Rows& rows = batch.rows_of(history_table(name, {{"from", type, bits}}));
    for (std::size_t i = 0; i <= values.size(); ++i) {
      rows.add_integer(static_cast<std::int64_t>(i));
      if (i == values.size()) rows.add_null();
      else if (is_stored_as_integer(type)) rows.add_integer(std::stoll(values[i]));
      else rows.add_text(values[i]);
      rows.end_row();
    }
  };
  std::string all_bytes;
  for (int byte = 0; byte < 256; ++byte) all_bytes += static_cast<char>(byte);
  add("true", ColumnType::boolean, {"0", "1"});
  add("int", ColumnType::integer, {"0", "-1", "9223372036854775807", "-9223372036854775808"});
  add("when", ColumnType::timestamp, {"0", "1", "946684799999", "2147483648000", std::to_string(kTimestampMsMax)});
  add("numeric", ColumnType::big_integer,
      {"0", "-1", "9999", "10000", "100000001", "1000000000000000000000", "-" + std::string(65, '9'),
       std::string(66, '9'), "115792089237316195423570985008687907853269984665640564039457584007913129639935",
       "-57896044618658097711785492504343953926634992332820282019728792003956564819968"});
  add("decimal", ColumnType::big_integer, {"0", "411376139330301510538742295639337626245683966408394965837152255"},
      208);
  add("key", ColumnType::hex, {"0x", "0012", "1e10", "0x" + std::string(64, 'f')});
  add("binary", ColumnType::bytes, {"", std::string(1, '\0'), all_bytes, "\xbf'", "\xf0\\", "\xe0' "});
  add("select", ColumnType::text, hostile_texts());
  add("table", ColumnType::json,
      {"null", "7", "[]", R"("a")", R"(["'\\\"\n😀"])", std::string(30, '[') + std::string(30, ']')});
  return batch;
}

inline void check_state_survives_reopening(const OpenSink& open) {
  EXPECT_EQ(open(SinkAccess::read).value()->load().value().revision, 0U);
  State state{{"a/'\\", "'\\\"\n😀 "}, {"changed", "1"}, {"deleted", "1"}, {"large", std::string(512U << 10, '\'')}};
  state[std::string(200, 'k')] = "007";
  open_writer(open, {})->commit({.state_changes = state}, 0).value();
  const State changes{{"changed", "2"}, {"deleted", ""}, {"absent", ""}};
  open_writer(open, {})->commit({.state_changes = changes}, 1).value();
  apply_state_changes(state, changes);
  const Checkpoint checkpoint = open(SinkAccess::read).value()->load().value();
  EXPECT_EQ(checkpoint.revision, 2U);
  EXPECT_TRUE(checkpoint.state == state);
}

inline void check_stale_revision_is_rejected(const OpenSink& open) {
  const TablePtr table = notes_table();
  open_writer(open, {table})->commit(batch_of(table, 1, {"first"}), 0).value();
  for (const std::int64_t block : {1, 2}) {
    Batch stale = batch_of(table, block, {"stale"});
    stale.state_changes["stale"] = "1";
    EXPECT_EQ(error_code(open_writer(open, {table})->commit(stale, 0)), Code::in_use);
    EXPECT_EQ(error_code(open_writer(open, {table})->commit(stale, 2)), Code::in_use);
  }
  const Checkpoint checkpoint = open(SinkAccess::read).value()->load().value();
  EXPECT_EQ(checkpoint.revision, 1U);
  EXPECT_TRUE(checkpoint.state.empty());
}

inline void check_changed_table_is_rejected(const OpenSink& open) {
  open_writer(open, {notes_table()})->commit(batch_of(notes_table(), 1, {"a"}), 0).value();
  const std::vector changed{history_table("notes", {{"note", ColumnType::bytes}})};
  EXPECT_EQ(error_code(open_writer(open, {})->create_tables(changed)), Code::bad_config);
}

// The remaining checks need scan().

inline void check_extreme_values(const OpenSink& open) { expect_round_trip(open, extreme_values()); }

// The values consist of characters that most formats escape.
inline void check_largest_rows(const OpenSink& open) {
  constexpr std::size_t kSize = 12U << 20;
  expect_round_trip(open, batch_of(notes_table(), 1, {"a", std::string(kSize, '\''), "b"}));
  const std::string zeros(kSize, '\0');
  expect_round_trip(open, batch_of(history_table("blobs", {{"data", ColumnType::bytes}}), 4, {zeros, zeros}));
}

// Values of about 40 bytes are the worst case for databases that move only longer ones out of the row.
inline void check_widest_tables(const OpenSink& open) {
  const std::map<ColumnType, std::string> values{{ColumnType::big_integer, "-" + std::string(65, '7')},
                                                 {ColumnType::hex, "0x" + std::string(64, 'a')},
                                                 {ColumnType::text, std::string(40, 't')},
                                                 {ColumnType::json, '"' + std::string(36, 'j') + '"'}};
  const auto long_name = [](std::size_t number) { return fmt::format("{:n>{}}", number, kNameSizeMax); };
  Batch batch;
  for (const auto& [type, value] : values) {
    std::vector<Column> columns;
    for (std::size_t i = 1; i < kColumnCountMax; ++i) columns.push_back({long_name(i), type});
    Rows& rows = batch.rows_of(history_table(long_name(batch.tables.size()), columns));
    rows.add_integer(0);
    for (std::size_t i = 1; i < kColumnCountMax; ++i) rows.add_text(value);
    rows.end_row();
  }
  expect_round_trip(open, batch);
}

inline void check_scan(const OpenSink& open) {
  const TablePtr table = notes_table();
  const auto sink = open_writer(open, {table});
  sink->commit(batch_of(table, 1, {"a", "b"}), 0).value();
  EXPECT_EQ(scan_lines(open, table, 3, 9).size(), 0U);
  sink->commit(batch_of(table, 3, std::vector<std::string>(10'000, "c")), 1).value();
  EXPECT_EQ(scan_lines(open, table, 2, 3), (std::vector<std::string>{"2 <b>", "3 <c>"}));
  EXPECT_EQ(scan_lines(open, table).size(), 10'002U);
  const auto stop = [](const Rows&) -> Result<void> { return fail(Code::too_large, "enough"); };
  EXPECT_EQ(error_code(sink->scan(table, 0, 20'000, stop)), Code::too_large);
}

}  // namespace hanse::exporter::conformance
