// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sqlite/whole_file.hpp"

#include <sqlite3.h>

#include <filesystem>

#include "sqlite/database.hpp"

namespace hanse::sqlite {
namespace {

// A read-only connection would leave the write-ahead log's files behind.
Result<Database> open_whole_file(const std::string& path, Code code) {
  const auto make_error = [path, code](int, std::string_view message) { return fail(code, "{}: {}", path, message); };
  Database database = TRY(Database::open(std::filesystem::path(".") / path, SQLITE_OPEN_READWRITE, make_error));
  TRY(database.run("PRAGMA busy_timeout = 5000"));
  return database;
}

}  // namespace

Result<std::string> read_image(const std::string& path) {
  Database database = TRY(open_whole_file(path, Code::io));
  TRY(database.run("BEGIN; SELECT count(*) FROM sqlite_master"));
  sqlite3_int64 size = 0;
  const std::unique_ptr<void, void (*)(void*)> image(sqlite3_serialize(database.handle(), "main", &size, 0),
                                                     sqlite3_free);
  if (!image) return fail(Code::io, "{}: it is empty, or does not fit in memory", path);
  return std::string(static_cast<const char*>(image.get()), static_cast<std::size_t>(size));
}

Result<void> check_integrity(const std::string& path) {
  Database database = TRY(open_whole_file(path, Code::corrupt));
  Statement check = TRY(database.prepare("PRAGMA integrity_check(1)"));
  const std::string_view verdict = TRY(check.step()) ? check.bytes(0) : "the integrity check has no result";
  if (verdict == "ok") return {};
  return fail(Code::corrupt, "{}: {}", path, verdict);
}

}  // namespace hanse::sqlite
