// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An SQLite connection and its prepared statements, for callers that move many rows or word their own errors. The
// caller serialises access to a database and its statements.
#pragma once

#include <functional>
#include <memory>

#include "base/result.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace hanse::sqlite {

// Creates the caller's error from a primary result code, such as SQLITE_BUSY, and SQLite's message.
using MakeError = std::function<std::unexpected<Error>(int status, std::string_view message)>;

struct CloseHandle {
  void operator()(sqlite3* database) const;
  void operator()(sqlite3_stmt* statement) const;
};
using DatabaseHandle = std::unique_ptr<sqlite3, CloseHandle>;

// For a file with several writers, whose commits must be durable. With a write-ahead log, SQLite before 3.51.3 can lose
// a commit that races with a checkpoint, and all writers must be on one host (https://sqlite.org/wal.html). Returns
// false if the file keeps its log, because another connection has it open.
bool use_rollback_journal(sqlite3* database);

class Statement {
 public:
  // `database` and `make_error` must outlive the statement.
  static Result<Statement> prepare(sqlite3* database, std::string_view sql, const MakeError& make_error);

  // Each binds the next parameter. A failure is returned by step().
  void bind_null();
  void bind_integer(std::int64_t value);
  void bind_real(double value);
  void bind_text_copy(std::string_view text);
  // These two do not copy the bytes, which must stay valid until the last step().
  void bind_text(std::string_view text);
  void bind_blob(std::string_view bytes);

  // Returns true if there is another row.
  Result<bool> step();
  // Rewinds the statement, so that it can be bound and run again.
  void reset();

  // These read a column of the current row. A view is valid until the next step().
  bool is_null(int column) const;
  std::int64_t integer(int column) const;
  std::string_view bytes(int column) const;

  sqlite3_stmt* handle() const { return handle_.get(); }

 private:
  std::unique_ptr<sqlite3_stmt, CloseHandle> handle_;
  sqlite3* database_ = nullptr;
  const MakeError* make_error_ = nullptr;
  int bound_count_ = 0;
  int bind_status_ = 0;  // Binding stops at the first failure, because a later call would replace SQLite's message.
};

// A database must not be moved or destroyed while it has statements.
class Database {
 public:
  // `name` and `flags` are those of sqlite3_open_v2().
  static Result<Database> open(const std::string& name, int flags, MakeError make_error);

  // Runs statements that have no parameters, and discards their rows.
  Result<void> run(const std::string& statements);
  Result<Statement> prepare(std::string_view sql) { return Statement::prepare(handle(), sql, make_error_); }

  sqlite3* handle() const { return handle_.get(); }  // Returns null for a default-constructed database.

 private:
  DatabaseHandle handle_;
  MakeError make_error_;
};

}  // namespace hanse::sqlite
