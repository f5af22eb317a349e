// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SQLite in WAL mode, so that queries and the export do not block each other. Values are bound to prepared statements.
#include <sqlite3.h>

#include <chrono>
#include <filesystem>

#include "apps/export/model/values.hpp"
#include "apps/export/sql/connection.hpp"
#include "apps/export/sql/statements.hpp"
#include "sqlite/database.hpp"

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

std::unexpected<Error> sqlite_failure(int status, std::string_view message) {
  return database_failure(classify_sqlite_error(status), message);
}

void bind_sqlite_value(sqlite::Statement& statement, const Rows& rows, std::size_t row, std::size_t column) {
  const ColumnType type = rows.table().columns[column].type;
  if (rows.is_null(row, column)) {
    statement.bind_null();
  } else if (type == ColumnType::timestamp) {
    std::string time;
    append_timestamp(time, rows.integer(row, column));
    statement.bind_text_copy(time);
  } else if (is_stored_as_integer(type)) {
    statement.bind_integer(rows.integer(row, column));
  } else if (type == ColumnType::bytes) {
    statement.bind_blob(rows.text(row, column));
  } else {
    statement.bind_text(rows.text(row, column));
  }
}

class SqliteConnection final : public Connection {
 public:
  Result<void> open(const SqlOptions& options, SinkAccess access) {
    // SQLite never takes a path that starts with / or ./ for a URI or for :memory:.
    std::filesystem::path path = std::filesystem::path(".") / options.path;
    std::error_code error;
    const bool is_writer = access == SinkAccess::write;
    if (is_writer) std::filesystem::create_directories(path.parent_path(), error);
    else if (!std::filesystem::exists(path, error)) path = ":memory:";
    if (error) return database_failure(Code::io, error.message());

    const int mode = is_writer ? SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE : SQLITE_OPEN_READONLY;
    database_ = TRY(sqlite::Database::open(path, mode | SQLITE_OPEN_NOMUTEX, sqlite_failure));
    sqlite3_busy_timeout(database_.handle(), static_cast<int>(options.timeout_s * 1000));
    // By default, the quoted name of a missing column is read as a string.
    sqlite3_db_config(database_.handle(), SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
    if (TRY(returns_rows("SELECT 1 FROM pragma_encoding WHERE encoding <> 'UTF-8'")))
      return fail(Code::bad_config, "the database's encoding is not UTF-8. Export into a new file");
    if (!is_writer) return {};
    TRY(enable_wal(std::chrono::seconds(options.timeout_s)));
    return run("PRAGMA synchronous = FULL; PRAGMA cache_size = -32768; PRAGMA journal_size_limit = 67108864");
  }

  Result<std::uint64_t> execute(const std::string& statement) override {
    TRY(database_.run(statement));
    return static_cast<std::uint64_t>(sqlite3_changes64(database_.handle()));
  }

  Result<void> query(const std::string& statement, const FieldVisitor& visit) override {
    sqlite::Statement prepared = TRY(database_.prepare(statement));
    const int column_count = sqlite3_column_count(prepared.handle());
    std::vector<std::optional<std::string_view>> fields(column_count);
    while (TRY(prepared.step())) {
      for (int i = 0; i < column_count; ++i)
        fields[i] = prepared.is_null(i) ? std::nullopt : std::optional(prepared.bytes(i));
      TRY(visit(fields));
    }
    return {};
  }

  Result<void> begin() override {
    int has_moved = 0;
    sqlite3_file_control(database_.handle(), "main", SQLITE_FCNTL_HAS_MOVED, &has_moved);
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
  // If two processes switch a new file at the same time, one of them fails without waiting for the busy timeout.
  Result<void> enable_wal(std::chrono::seconds timeout) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    for (;;) {
      Result<void> result = run("PRAGMA journal_mode = WAL");
      if (result || result.error().code != Code::timeout || std::chrono::steady_clock::now() > deadline) return result;
      sqlite3_sleep(10);
    }
  }

  // Binds each row's first columns to the statement's parameters.
  Result<void> run_per_row(const std::string& statement, const Rows& rows, Selection selection) {
    sqlite::Statement prepared = TRY(database_.prepare(statement));
    const auto column_count = static_cast<std::size_t>(sqlite3_bind_parameter_count(prepared.handle()));
    for (const std::size_t row : selection) {
      for (std::size_t column = 0; column < column_count; ++column) bind_sqlite_value(prepared, rows, row, column);
      TRY(prepared.step());
      prepared.reset();
    }
    return {};
  }

  sqlite::Database database_;
};

}  // namespace

Result<std::unique_ptr<Connection>> open_sqlite(const SqlOptions& options, SinkAccess access) {
  auto connection = std::make_unique<SqliteConnection>();
  TRY(connection->open(options, access));
  return connection;
}

}  // namespace hanse::exporter::sql
