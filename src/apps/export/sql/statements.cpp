// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/statements.hpp"

#include "base/hex.hpp"
#include "crypto/suite.hpp"

namespace hanse::exporter::sql {
namespace {

std::string enclose(std::string_view text, char quote) {
  std::string out;
  out.reserve(text.size() + 2);
  out += quote;
  for (const char character : text) {
    if (character == quote) out += quote;
    out += character;
  }
  out += quote;
  return out;
}

}  // namespace

std::string quote_name(std::string_view name) { return enclose(name, '"'); }

std::string quote_text(std::string_view text) { return enclose(text, '\''); }

std::string join_columns(Columns columns, const std::function<std::string(const Column&)>& format,
                         std::string_view separator) {
  std::string list;
  for (const Column& column : columns) {
    if (!list.empty()) list += separator;
    list += format(column);
  }
  return list;
}

std::string column_names(Columns columns) {
  return join_columns(columns, [](const Column& column) { return quote_name(column.name); });
}

std::string row_parameters(const Table& table) {
  return fmt::format("({})", join_columns(table.columns, [](const Column&) { return "?"; }));
}

std::string key_condition(const Table& table) {
  return join_columns(key_columns(table), [](const Column& key) { return quote_name(key.name) + " = ?"; }, " AND ");
}

std::string on_conflict_clause(const Table& table) {
  if (table.kind == TableKind::history) return "";
  if (table.key_size == table.columns.size()) return " ON CONFLICT DO NOTHING";
  const auto assign = [](const Column& column) { return fmt::format("{0} = excluded.{0}", quote_name(column.name)); };
  return fmt::format(" ON CONFLICT ({}) DO UPDATE SET {}", column_names(key_columns(table)),
                     join_columns(Columns(table.columns).subspan(table.key_size), assign));
}

std::string index_name(std::string_view table, std::string_view column) {
  const std::string digest = to_hex(sha256(as_bytes(fmt::format("{}.{}", table, column))));
  return fmt::format("{}{:.16}_{:.14}_{:.24}", kReservedPrefix, table, column.empty() ? "pkey" : column, digest);
}

}  // namespace hanse::exporter::sql
