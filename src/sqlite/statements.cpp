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

std::unexpected<Error> io_error(int /*status*/, std::string_view message) { return fail(Code::io, "{}", message); }

void bind_value(Statement& statement, const Json& value) {
  if (value.is_null()) statement.bind_null();
  else if (value.is_number_integer()) statement.bind_integer(value.get<std::int64_t>());
  else if (value.is_number()) statement.bind_real(value.get<double>());
  else statement.bind_text(value.get_ref<const std::string&>());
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

Result<DatabaseHandle> open_database(const std::string& path, Access access) {
  // SQLite never takes a path that starts with / or ./ for a URI or for :memory:.
  const std::filesystem::path file = std::filesystem::path(".") / path;
  sqlite3* opened = nullptr;
  const int status = sqlite3_open_v2(file.c_str(), &opened,
                                     access == Access::read ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE, nullptr);
  DatabaseHandle database(opened);
  if (status != SQLITE_OK) return io_error(status, sqlite3_errmsg(opened));
  return database;
}

Result<void> run_script(sqlite3* database, const std::string& statements) {
  const int status = sqlite3_exec(database, statements.c_str(), nullptr, nullptr, nullptr);
  if (status != SQLITE_OK) return io_error(status, sqlite3_errmsg(database));
  return {};
}

Result<Json> run_statement(sqlite3* database, std::string_view statement, std::span<const Json> values,
                           bool* is_read_only) {
  const MakeError make_error = io_error;
  Statement prepared = TRY(Statement::prepare(database, statement, make_error));
  if (is_read_only != nullptr) *is_read_only = sqlite3_stmt_readonly(prepared.handle()) != 0;
  for (const Json& value : values) bind_value(prepared, value);
  Json rows = Json::array();
  while (TRY(prepared.step())) {
    Json& row = rows.emplace_back();
    for (int column = 0; column < sqlite3_column_count(prepared.handle()); ++column)
      row[sqlite3_column_name(prepared.handle(), column)] = column_value(prepared.handle(), column);
  }
  return rows;
}

}  // namespace hanse::sqlite
