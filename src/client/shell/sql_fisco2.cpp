// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/sql_fisco2.hpp"

#include <algorithm>
#include <ranges>

#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "computing/fisco2/table_store.hpp"

namespace hanse::shell {
namespace {

namespace tables = precompiled::fisco2;
using port::ExportedRow;

// Calls `visit` for each row until it returns false.
Result<void> scan_rows(const RowPages& read, port::ExportTableRows query,
                       const std::function<bool(const ExportedRow&)>& visit) {
  query.with_ids = true;
  do {
    auto page = TRY(read(query));
    if (!std::ranges::all_of(page.rows, visit)) break;
    query.start = std::move(page.next);
  } while (!query.start.empty());
  return {};
}

// Returns the columns of each table, the key first.
Result<std::map<std::string, SqlRow>> read_catalogue(const RowPages& read) {
  std::map<std::string, SqlRow> catalogue;
  const auto add_table = [&](const ExportedRow& row) {
    SqlRow& columns = catalogue[row.key.substr(std::min(row.key.size(), tables::kUserTablePrefix.size()))];
    for (const auto& [name, list] : row.values)
      for (const auto column : std::views::split(list, ',')) columns.emplace_back(column.begin(), column.end());
    return true;
  };
  TRY(scan_rows(read, {.tables = {std::string(port::kFisco2Catalogue)}}, add_table));
  return catalogue;
}

const std::string* find_value(const ExportedRow& row, const std::string& column) {
  if (column == row.key_field) return &row.key;
  const auto found = std::ranges::find_if(row.values, [&](const auto& field) { return field.first == column; });
  return found != row.values.end() ? &found->second : nullptr;
}

// Compares as the group's contracts do.
bool satisfies(const ExportedRow& row, const SqlCondition& condition) {
  using enum tables::Comparison;
  constexpr tables::Comparison kComparisons[] = {gt, ge, lt, le, eq, ne};  // In the order of SqlOperator.
  const std::string* value = find_value(row, condition.column);
  const std::string& wanted = condition.value.text;
  if (value == nullptr) return false;
  if (condition.comparison == SqlOperator::starts_with) return value->starts_with(wanted);
  if (condition.comparison == SqlOperator::ends_with) return value->ends_with(wanted);
  if (condition.comparison == SqlOperator::contains) return value->contains(wanted);
  tables::Condition one;
  tables::add_comparison(one, "", kComparisons[std::to_underlying(condition.comparison)], wanted);
  return tables::matches(one.ranges.front(), *value);
}

Result<port::ExportTableRows> plan_query(const SqlStatement& statement, const SqlRow& columns) {
  port::ExportTableRows query{.tables = {statement.table}};
  for (const std::string& column : statement.columns) TRY(find_column(columns, column));
  for (const auto& [column, comparison, value] : statement.conditions) {
    TRY(check_is_literal(columns, value));
    if (TRY(find_column(columns, column)) == 0 && comparison == SqlOperator::equal) query.key = value.text;
    if (comparison < SqlOperator::equal && !parse_int<std::int64_t>(value.text))
      return fail(Code::bad_request, "in this group, <, <=, > and >= compare only whole numbers, and {:.100} is none",
                  printable(value.text));
  }
  return query;
}

Result<SqlResult> select_rows(const SqlStatement& statement, const SqlRow& columns, const RowPages& read) {
  const bool counts = statement.kind == SqlStatement::Kind::count;
  const std::size_t wanted = std::min(statement.limit.value_or(kSelectedRowsMax + 1), kSelectedRowsMax + 1);
  SqlResult result{statement.columns.empty() ? columns : statement.columns};
  std::uint64_t matched = 0;
  const auto add_row = [&](const ExportedRow& row) {
    if (!std::ranges::all_of(statement.conditions, std::bind_front(satisfies, std::cref(row)))) return true;
    if (++matched <= statement.offset || counts) return true;
    if (result.rows.size() == wanted) return false;
    SqlRow& shown = result.rows.emplace_back();
    for (const std::string& column : result.columns) {
      const std::string* value = find_value(row, column);
      shown.push_back(value != nullptr ? *value : "");
    }
    return result.rows.size() < wanted;
  };
  TRY(scan_rows(read, TRY(plan_query(statement, columns)), add_row));
  if (counts) return SqlResult{{"count"}, {SqlRow{std::to_string(matched)}}};
  return within_row_limit(std::move(result));
}

}  // namespace

Result<SqlResult> run_fisco2_sql(const SqlStatement& statement, const RowPages& read) {
  using enum SqlStatement::Kind;
  const auto kind = statement.kind;
  if (kind != show_tables && kind != describe && kind != select && kind != count)
    return fail(Code::not_supported,
                "hanse sql only reads the tables of FISCO BCOS 2.x; change them with its console or an SDK");
  const auto catalogue = TRY(read_catalogue(read));
  if (kind == show_tables) {
    SqlResult result{{"table"}};
    for (const auto& [name, columns] : catalogue) result.rows.push_back({name});
    return result;
  }
  const auto table = catalogue.find(statement.table);
  if (table == catalogue.end())
    return fail(Code::not_found, "table {:.100} does not exist; see SHOW TABLES", printable(statement.table));
  if (kind != describe) return select_rows(statement, table->second, read);
  SqlResult result{SqlRow{"column", "type", "key"}};
  for (const std::string& column : table->second)
    result.rows.push_back({column, "text", result.rows.empty() ? "yes" : ""});
  return result;
}

}  // namespace hanse::shell
