// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// PostgreSQL's types, its two encodings of a row, and the meaning of its errors.
#pragma once

#include "apps/export/model/rows.hpp"
#include "base/error.hpp"

namespace hanse::exporter::sql {

std::string_view postgresql_type(ColumnType type);

// Appends the row's first columns as a list of literals in parentheses.
void append_literal_row(std::string& out, const Rows& rows, std::size_t row, std::size_t column_count);

// The binary format of COPY.
constexpr std::string_view kCopyHeader{"PGCOPY\n\xff\r\n\0\0\0\0\0\0\0\0\0", 19};
constexpr std::string_view kCopyTrailer = "\xff\xff";
void append_copy_row(std::string& out, const Rows& rows, std::size_t row);

Code classify_sqlstate(std::string_view state);
// Interprets libpq's verbose message about a failed connection, because libpq has no other access to its SQLSTATE.
Error parse_connect_error(std::string_view message);

}  // namespace hanse::exporter::sql
