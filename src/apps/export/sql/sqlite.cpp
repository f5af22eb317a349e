// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SQLite in WAL mode, so that queries and the export do not block each other. Values are bound to prepared statements.
#include <sqlite3.h>

#include <chrono>
#include <filesystem>

#include "apps/export/model/values.hpp"
#include "apps/export/sql/connection.hpp"
#include "apps/export/sql/statements.hpp"

namespace hanse::exporter::sql {
namespace {

// A numeric type would turn a big integer into a float.
std::string_view sqlite_type(ColumnType type) {
  if (type == ColumnType::boolean || type == ColumnType::integer) return "INTEGER";
  return type == ColumnType::bytes ? "BLOB" : "TEXT";
}

Code classify_sqlite_error(int status) {
  switch (status) {
    case SQLITE_BUSY:
    case SQLITE_PROTOCOL:
      return Code::timeout;
    case SQLITE_CORRUPT:
    case SQLITE_CONSTRAINT:
      return Code::corrupt;
    case SQLITE_ERROR:
    case SQLITE_NOTADB:
      return Code::bad_config;
    default:
      return Code::io;
  }
}

int bind_sqlite_value(sqlite3_stmt* statement, const Rows& rows, std::size_t row, std::size_t column) {
  const int parameter = static_cast<int>(column) + 1;
  const ColumnType type = rows.table().columns[column].type;
  if (rows.is_null(row, column)) return sqlite3_bind_null(statement, parameter);
  if (type == ColumnType::timestamp) {
    std::string time;
    append_timestamp(time, rows.integer(row, column));
    return sqlite3_bind_text(statement, parameter, time.c_str(), -1, SQLITE_TRANSIENT);
  }
  if (is_stored_as_integer(type)) return sqlite3_bind_int64(statement, parameter, rows.integer(row, column));
  const std::string_view text = rows.text(row, column);
  if (type == ColumnType::bytes)
    return sqlite3_bind_blob64(statement, parameter, text.data(), text.size(), SQLITE_STATIC);
  return sqlite3_bind_text64(statement, parameter, text.data(), text.size(), SQLITE_STATIC, SQLITE_UTF8);
}

std::optional<std::string_view> sqlite_field(sqlite3_stmt* statement, int column) {
  if (sqlite3_column_type(statement, column) == SQLITE_NULL) return std::nullopt;
  const auto* data = static_cast<const char*>(sqlite3_column_blob(statement, column));
  return std::string_view(data, static_cast<std::size_t>(sqlite3_column_bytes(statement, column)));
}

class SqliteConnection final : public Connection {
 public:
  ~SqliteConnection() override { sqlite3_close(database_); }

  Result<void> open(const SqlOptions& options, SinkAccess access) {
    // SQLite never takes a path that starts with / or ./ for a URI or for :memory:.
    std::filesystem::path path = std::filesystem::path(".") / options.path;
    std::error_code error;
    const bool is_writer = access == SinkAccess::write;
    if (is_writer) std::filesystem::create_directories(path.parent_path(), error);
    else if (!std::filesystem::exists(path, error)) path = ":memory:";
    if (error) return database_failure(Code::io, error.message());

    const int mode = is_writer ? SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE : SQLITE_OPEN_READONLY;
    if (sqlite3_open_v2(path.c_str(), &database_, mode | SQLITE_OPEN_NOMUTEX, nullptr) != SQLITE_OK) return failure();
    sqlite3_busy_timeout(database_, static_cast<int>(options.timeout_s * 1000));
    // By default, the quoted name of a missing column is read as a string.
    sqlite3_db_config(database_, SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
    if (TRY(returns_rows("SELECT 1 FROM pragma_encoding WHERE encoding <> 'UTF-8'")))
      return fail(Code::bad_config, "the database's encoding is not UTF-8. Export into a new file");
    if (!is_writer) return {};
    TRY(enable_wal(std::chrono::seconds(options.timeout_s)));
    return run("PRAGMA synchronous = FULL; PRAGMA cache_size = -32768; PRAGMA journal_size_limit = 67108864");
  }

  Result<std::uint64_t> execute(const std::string& statement) override {
    if (sqlite3_exec(database_, statement.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) return failure();
    return static_cast<std::uint64_t>(sqlite3_changes64(database_));
  }

  Result<void> query(const std::string& statement, const FieldVisitor& visit) override {
    const Statement prepared = TRY(prepare(statement));
    std::vector<std::optional<std::string_view>> fields(static_cast<std::size_t>(sqlite3_column_count(prepared.get())));
    for (;;) {
      const int status = sqlite3_step(prepared.get());
      if (status == SQLITE_DONE) return {};
      if (status != SQLITE_ROW) return failure();
      for (std::size_t i = 0; i < fields.size(); ++i) fields[i] = sqlite_field(prepared.get(), static_cast<int>(i));
      TRY(visit(fields));
    }
  }

  Result<void> begin() override {
    int has_moved = 0;
    sqlite3_file_control(database_, "main", SQLITE_FCNTL_HAS_MOVED, &has_moved);
    if (has_moved != 0) return fail(Code::io, "the file was deleted or replaced. Start the export again");
    return run("BEGIN IMMEDIATE");
  }

  Result<void> write_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    return run_per_row(fmt::format("INSERT INTO {} AS target ({}) VALUES {}{}", quote_name(table.name),
                                   column_names(table.columns), row_parameters(table), on_conflict_clause(table)),
                       rows, selection);
  }

  Result<void> delete_rows(const Rows& rows, Selection selection) override {
    const Table& table = rows.table();
    return run_per_row(fmt::format("DELETE FROM {} WHERE {}", quote_name(table.name), key_condition(table)), rows,
                       selection);
  }

  Result<void> commit() override { return run("COMMIT"); }
  Result<void> lock_schema() override { return begin(); }
  Result<void> unlock_schema() override { return commit(); }

  Result<bool> has_table(std::string_view name) override {
    return returns_rows(fmt::format("SELECT 1 FROM sqlite_master WHERE name = {} COLLATE NOCASE", quote_text(name)));
  }

  std::string table_definition(const Table& table) const override {
    const auto define = [](const Column& column) {
      return fmt::format("{} {}", quote_name(column.name), sqlite_type(column.type));
    };
    return fmt::format("({}, PRIMARY KEY ({}))", join_columns(table.columns, define), column_names(key_columns(table)));
  }

  std::string read_expression(const Column& column) const override {
    if (column.type != ColumnType::timestamp) return quote_name(column.name);
    return fmt::format("unixepoch(substr({0}, 1, 19)) * 1000 + substr({0}, 21, 3)", quote_name(column.name));
  }

 private:
  using Statement = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>;

  std::unexpected<Error> failure() const {
    return database_failure(classify_sqlite_error(sqlite3_errcode(database_)), sqlite3_errmsg(database_));
  }

  // If two processes switch a new file at the same time, one of them fails without waiting for the busy timeout.
  Result<void> enable_wal(std::chrono::seconds timeout) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    for (;;) {
      Result<void> result = run("PRAGMA journal_mode = WAL");
      if (result || result.error().code != Code::timeout || std::chrono::steady_clock::now() > deadline) return result;
      sqlite3_sleep(10);
    }
  }

  Result<Statement> prepare(const std::string& statement) {
    sqlite3_stmt* prepared = nullptr;
    if (sqlite3_prepare_v2(database_, statement.c_str(), -1, &prepared, nullptr) != SQLITE_OK) return failure();
    return Statement(prepared, sqlite3_finalize);
  }

  // Binds each row's first columns to the statement's parameters.
  Result<void> run_per_row(const std::string& statement, const Rows& rows, Selection selection) {
    const Statement prepared = TRY(prepare(statement));
    const auto column_count = static_cast<std::size_t>(sqlite3_bind_parameter_count(prepared.get()));
    for (const std::size_t row : selection) {
      for (std::size_t column = 0; column < column_count; ++column) {
        if (bind_sqlite_value(prepared.get(), rows, row, column) != SQLITE_OK) return failure();
      }
      if (sqlite3_step(prepared.get()) != SQLITE_DONE) return failure();
      sqlite3_reset(prepared.get());
    }
    return {};
  }

  sqlite3* database_ = nullptr;
};

}  // namespace

Result<std::unique_ptr<Connection>> open_sqlite(const SqlOptions& options, SinkAccess access) {
  auto connection = std::make_unique<SqliteConnection>();
  TRY(connection->open(options, access));
  return connection;
}

}  // namespace hanse::exporter::sql
