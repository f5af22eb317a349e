// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/shared_tables.hpp"

#include <fmt/ranges.h>

#include "server/console/json.hpp"
#include "sqlite/statements.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kSharedTextBytesMax = 32U << 20;
// A table comes after those that it refers to.
constexpr std::array<std::string_view, 10> kSharedTables{"users",
                                                         "labels",
                                                         "contracts",
                                                         "sources",
                                                         "rules",
                                                         "receivers",
                                                         "receiver_options",
                                                         "exporters",
                                                         "verified_contracts",
                                                         "member_names"};
// It is created once there is shared data, so it also tells an emptied database from a new one.
constexpr char kReplacedDataSchema[] = "CREATE TABLE IF NOT EXISTS replaced_data (at TEXT, data TEXT)";

Result<void> replace_table_rows(sqlite3* database, std::string_view table, const Json& rows) {
  TRY(sqlite::run_script(database, fmt::format("DELETE FROM {}", table)));
  const Json columns = TRY(sqlite::run_statement(database, fmt::format("PRAGMA table_info({})", table), {}));
  const std::string insert =
      fmt::format("INSERT INTO {} VALUES ({})", table, fmt::join(std::vector<std::string>(columns.size(), "?"), ","));
  for (const Json& row : rows) {
    std::vector<Json> values;
    values.reserve(columns.size());
    for (const Json& column : columns) values.push_back(row.at(column.at("name").get<std::string>()));
    TRY(sqlite::run_statement(database, insert, values));
  }
  return {};
}

// A text that does not come back unchanged would count as an edit, and the two processes would exchange it forever.
Result<void> replace_shared_tables(sqlite3* database, const std::string& text, bool keeps_old) {
  const Json tables = TRY(parse_json(text));
  TRY(sqlite::run_script(database, kReplacedDataSchema));
  if (keeps_old) {
    const Json old = TRY(export_shared_tables(database)).value_or("");
    TRY(sqlite::run_statement(database, "INSERT INTO replaced_data VALUES (datetime(), ?1)", std::span(&old, 1)));
  }
  for (const std::string_view table : kSharedTables)
    if (const std::string name(table); tables.contains(name)) TRY(replace_table_rows(database, table, tables.at(name)));
  const auto stored = TRY(export_shared_tables(database));
  if (stored != text) return fail(Code::not_supported, "its tables differ; run the same release in both processes");
  return sqlite::run_script(database, "COMMIT");
}

}  // namespace

bool names_shared_table(std::string_view statement) {
  return std::ranges::any_of(kSharedTables, [&](std::string_view table) { return statement.contains(table); });
}

Result<std::optional<std::string>> export_shared_tables(sqlite3* database) {
  Json tables = Json::object();
  for (const std::string_view table : kSharedTables)
    tables[std::string(table)] =
        TRY(sqlite::run_statement(database, fmt::format("SELECT * FROM {} ORDER BY rowid", table), {}));
  if (std::ranges::any_of(tables, [](const Json& rows) { return !rows.empty(); }))
    TRY(sqlite::run_script(database, kReplacedDataSchema));
  const Json marker = TRY(sqlite::run_statement(database, "PRAGMA table_info(replaced_data)", {}));
  if (marker.empty()) return std::optional<std::string>();
  std::string text = json_text(tables);
  if (text.size() > kSharedTextBytesMax)
    return fail(Code::too_large, "it exceeds {} MiB; delete saved sources or contracts", kSharedTextBytesMax >> 20);
  return std::optional(std::move(text));
}

Result<void> import_shared_tables(sqlite3* database, const std::string& text, bool keeps_old) {
  TRY(sqlite::run_script(database, "BEGIN IMMEDIATE"));
  auto replaced = guarded([&] { return replace_shared_tables(database, text, keeps_old); });
  if (!replaced) std::ignore = sqlite::run_script(database, "ROLLBACK");
  return replaced;
}

}  // namespace hanse::console
