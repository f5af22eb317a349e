// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses the subset of SQL that FISCO BCOS tables can run (docs/develop/shell.md). As in that system's console, a value
// needs quotes only if it contains spaces or punctuation.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::shell {

struct SqlValue {
  std::string text;
  bool is_quoted = false;
};

// The numbers are those of the table contract.
enum class SqlOperator : std::uint8_t {
  greater,
  at_least,
  less,
  at_most,
  equal,
  unequal,
  starts_with,
  ends_with,
  contains
};

struct SqlCondition {
  std::string column;
  SqlOperator comparison = SqlOperator::equal;
  SqlValue value;
};

struct SqlStatement {
  enum class Kind : std::uint8_t { show_tables, describe, create, alter, insert, select, count, update, remove };

  Kind kind = Kind::show_tables;
  std::string table;
  std::vector<std::string> columns;  // Empty for `SELECT *` and for an INSERT without a column list.
  std::vector<SqlValue> values;      // Of INSERT and UPDATE.
  std::vector<SqlCondition> conditions;
  std::uint32_t offset = 0;
  std::optional<std::uint32_t> limit;
  std::string key;  // Of CREATE TABLE, whose `columns` are the other columns.
  bool has_integer_key = false;
};

inline constexpr std::string_view kSqlKeywords[] = {"alter",  "create", "delete", "desc",  "describe",
                                                    "insert", "select", "show",   "update"};

Result<SqlStatement> parse_sql(std::string_view text);  // Errors: bad_request.

}  // namespace hanse::shell
