// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sqlite/statements.hpp"

#include <sqlite3.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/bytes.hpp"

namespace hanse::sqlite {
namespace {

using Json = nlohmann::json;

std::unexpected<Error> last_error(sqlite3* database) { return fail(Code::io, "{}", sqlite3_errmsg(database)); }

int bind_value(sqlite3_stmt* statement, int place, const Json& value) {
  if (value.is_null()) return sqlite3_bind_null(statement, place);
  if (value.is_number_integer()) return sqlite3_bind_int64(statement, place, value.get<std::int64_t>());
  if (value.is_number()) return sqlite3_bind_double(statement, place, value.get<double>());
  const auto& text = value.get_ref<const std::string&>();
  return sqlite3_bind_text64(statement, place, text.data(), text.size(), SQLITE_STATIC, SQLITE_UTF8);
}

Json column_value(sqlite3_stmt* statement, int column) {
  switch (sqlite3_column_type(statement, column)) {
    case SQLITE_NULL:
      return nullptr;
    case SQLITE_INTEGER:
      return std::int64_t{sqlite3_column_int64(statement, column)};
    case SQLITE_FLOAT:
      return sqlite3_column_double(statement, column);
    default: {
      const std::uint8_t* const text = sqlite3_column_text(statement, column);
      return as_text({text, static_cast<std::size_t>(sqlite3_column_bytes(statement, column))});
    }
  }
}

}  // namespace

void CloseDatabase::operator()(sqlite3* database) const { sqlite3_close(database); }

Result<DatabaseHandle> open_database(const std::string& path, Access access) {
  // SQLite never takes a path that starts with / or ./ for a URI or for :memory:.
  const std::filesystem::path file = std::filesystem::path(".") / path;
  sqlite3* opened = nullptr;
  const int status = sqlite3_open_v2(file.c_str(), &opened,
                                     access == Access::read ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE, nullptr);
  DatabaseHandle database(opened);
  if (status != SQLITE_OK) return last_error(opened);
  return database;
}

Result<void> run_script(sqlite3* database, const std::string& statements) {
  if (sqlite3_exec(database, statements.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) return last_error(database);
  return {};
}

Result<Json> run_statement(sqlite3* database, std::string_view statement, std::span<const Json> values,
                           bool* is_read_only) {
  sqlite3_stmt* prepared = nullptr;
  if (sqlite3_prepare_v2(database, statement.data(), static_cast<int>(statement.size()), &prepared, nullptr) !=
      SQLITE_OK)
    return last_error(database);
  const std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> owner(prepared, sqlite3_finalize);
  if (is_read_only != nullptr) *is_read_only = sqlite3_stmt_readonly(prepared) != 0;
  int place = 0;
  for (const Json& value : values)
    if (bind_value(prepared, ++place, value) != SQLITE_OK) return last_error(database);
  Json rows = Json::array();
  int status = sqlite3_step(prepared);
  for (; status == SQLITE_ROW; status = sqlite3_step(prepared)) {
    Json& row = rows.emplace_back();
    for (int column = 0; column < sqlite3_column_count(prepared); ++column)
      row[sqlite3_column_name(prepared, column)] = column_value(prepared, column);
  }
  if (status != SQLITE_DONE) return last_error(database);
  return rows;
}

}  // namespace hanse::sqlite
