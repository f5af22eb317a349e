// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs SQLite statements with JSON values as parameters and rows. The caller serialises access to a database. All
// functions fail with io and SQLite's message, which does not name the file.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>

#include "sqlite/database.hpp"

namespace hanse::sqlite {

enum class Access : std::uint8_t { read, write };

// Opens an existing file. An empty file is an empty database.
Result<DatabaseHandle> open_database(const std::string& path, Access access);

// Runs statements that have no parameters, and discards their rows.
Result<void> run_script(sqlite3* database, const std::string& statements);

// Runs one statement with `values` bound to ?1, ?2, … Returns an array with one object per row. A blob is returned as
// a string. If `is_read_only` is given, it tells whether the statement cannot change the database.
Result<nlohmann::json> run_statement(sqlite3* database, std::string_view statement,
                                     std::span<const nlohmann::json> values, bool* is_read_only = nullptr);

}  // namespace hanse::sqlite
