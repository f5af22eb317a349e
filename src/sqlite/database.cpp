// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sqlite/database.hpp"

#include <sqlite3.h>

namespace hanse::sqlite {
namespace {

std::unexpected<Error> failure_of(sqlite3* database, const MakeError& make_error) {
  const int status = sqlite3_errcode(database);
  return make_error(status, sqlite3_errmsg(database));
}

}  // namespace

void CloseHandle::operator()(sqlite3* database) const { sqlite3_close(database); }
void CloseHandle::operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }

bool use_rollback_journal(sqlite3* database) {
  constexpr char kSettings[] = "PRAGMA synchronous = EXTRA; PRAGMA journal_mode = DELETE";
  return sqlite3_exec(database, kSettings, nullptr, nullptr, nullptr) == SQLITE_OK;
}

Result<Statement> Statement::prepare(sqlite3* database, std::string_view sql, const MakeError& make_error) {
  sqlite3_stmt* prepared = nullptr;
  if (sqlite3_prepare_v2(database, sql.data(), static_cast<int>(sql.size()), &prepared, nullptr) != SQLITE_OK)
    return failure_of(database, make_error);
  Statement statement;
  statement.handle_.reset(prepared);
  statement.database_ = database;
  statement.make_error_ = &make_error;
  return statement;
}

void Statement::bind_null() {
  if (bind_status_ == SQLITE_OK) bind_status_ = sqlite3_bind_null(handle(), ++bound_count_);
}

void Statement::bind_integer(std::int64_t value) {
  if (bind_status_ == SQLITE_OK) bind_status_ = sqlite3_bind_int64(handle(), ++bound_count_, value);
}

void Statement::bind_real(double value) {
  if (bind_status_ == SQLITE_OK) bind_status_ = sqlite3_bind_double(handle(), ++bound_count_, value);
}

void Statement::bind_text_copy(std::string_view text) {
  if (bind_status_ != SQLITE_OK) return;
  bind_status_ = sqlite3_bind_text64(handle(), ++bound_count_, text.data(), text.size(), SQLITE_TRANSIENT, SQLITE_UTF8);
}

void Statement::bind_text(std::string_view text) {
  if (bind_status_ != SQLITE_OK) return;
  bind_status_ = sqlite3_bind_text64(handle(), ++bound_count_, text.data(), text.size(), SQLITE_STATIC, SQLITE_UTF8);
}

void Statement::bind_blob(std::string_view bytes) {
  if (bind_status_ != SQLITE_OK) return;
  bind_status_ = sqlite3_bind_blob64(handle(), ++bound_count_, bytes.data(), bytes.size(), SQLITE_STATIC);
}

Result<bool> Statement::step() {
  const int status = bind_status_ == SQLITE_OK ? sqlite3_step(handle()) : bind_status_;
  if (status != SQLITE_ROW && status != SQLITE_DONE) return failure_of(database_, *make_error_);
  return status == SQLITE_ROW;
}

void Statement::reset() {
  sqlite3_reset(handle());
  bound_count_ = 0;
  bind_status_ = SQLITE_OK;
}

bool Statement::is_null(int column) const { return sqlite3_column_type(handle(), column) == SQLITE_NULL; }

std::int64_t Statement::integer(int column) const { return sqlite3_column_int64(handle(), column); }

std::string_view Statement::bytes(int column) const {
  const auto* data = static_cast<const char*>(sqlite3_column_blob(handle(), column));
  if (data == nullptr) return {};
  return {data, static_cast<std::size_t>(sqlite3_column_bytes(handle(), column))};
}

Result<Database> Database::open(const std::string& name, int flags, MakeError make_error) {
  sqlite3* opened = nullptr;
  const int status = sqlite3_open_v2(name.c_str(), &opened, flags, nullptr);
  Database database;
  database.handle_.reset(opened);
  if (status != SQLITE_OK) return failure_of(opened, make_error);
  database.make_error_ = std::move(make_error);
  return database;
}

Result<void> Database::run(const std::string& statements) {
  if (sqlite3_exec(handle(), statements.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK) return {};
  return failure_of(handle(), make_error_);
}

}  // namespace hanse::sqlite
