// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/table_file.hpp"

#include <algorithm>
#include <istream>
#include <ostream>

#include "apps/export/streams/row_text.hpp"
#include "apps/tabular/csv_writer.hpp"
#include "apps/tabular/parquet.hpp"

namespace hanse::exporter {
namespace {

// Appends underscores until no column has the name.
std::string unused_column_name(const auto& columns, std::string name) {
  while (std::ranges::any_of(columns, [&](const auto& column) { return column.name == name; })) name += '_';
  return name;
}

void copy_cell(const Rows& rows, std::size_t row, std::size_t column, auto& target) {
  if (rows.is_null(row, column)) target.add_null();
  else if (is_stored_as_integer(rows.table().columns[column].type)) target.add_integer(rows.integer(row, column));
  else target.add_text(rows.text(row, column));
}

tabular::ParquetType parquet_type_of(ColumnType type) {
  switch (type) {
    case ColumnType::boolean:
      return tabular::ParquetType::boolean;
    case ColumnType::integer:
      return tabular::ParquetType::int64;
    case ColumnType::timestamp:
      return tabular::ParquetType::timestamp;
    case ColumnType::bytes:
      return tabular::ParquetType::binary;
    case ColumnType::json:
      return tabular::ParquetType::json;
    default:
      return tabular::ParquetType::string;
  }
}

struct ParquetLayout {
  std::vector<tabular::ParquetColumn> columns;
  std::vector<std::size_t> sources;  // For each column of the file, the column of the table that supplies its values.
};

ParquetLayout parquet_layout_of(const Table& table) {
  ParquetLayout layout;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    layout.columns.push_back({table.columns[i].name, parquet_type_of(table.columns[i].type)});
    layout.sources.push_back(i);
  }
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    if (table.columns[i].type != ColumnType::big_integer) continue;
    const std::string name = unused_column_name(layout.columns, table.columns[i].name + "_decimal");
    layout.columns.push_back({name, tabular::ParquetType::decimal});
    layout.sources.push_back(i);
  }
  return layout;
}

bool needs_formula_guard(ColumnType type) { return type == ColumnType::text || type == ColumnType::json; }

std::string csv_header_of(const Table& table) {
  std::string header;
  for (const Column& column : table.columns) {
    if (!header.empty()) header += ',';
    header += column.name;
  }
  return header;
}

// Reads lines until the quotes are balanced. Returns false if the input ends before the record's line break.
bool read_csv_record(std::istream& in, std::string& record) {
  record.clear();
  std::ptrdiff_t quote_count = 0;
  for (std::string line; std::getline(in, line).good();) {
    record += line;
    quote_count += std::ranges::count(line, '"');
    if (quote_count % 2 == 0) return true;
    record += '\n';
  }
  return false;
}

// Removes the first field from the record, without the comma after it. Returns nothing for null.
std::optional<std::string> pop_csv_field(std::string_view& record) {
  std::string field;
  if (!record.starts_with('"')) {
    field = record.substr(0, record.find_first_of(",\""));
    record.remove_prefix(field.size());
    if (field.empty()) return std::nullopt;
    return field;
  }
  while (record.starts_with('"')) {
    const std::size_t end = record.find('"', 1);  // It exists, because the quotes are balanced.
    field += record.substr(1, end - 1);
    record.remove_prefix(end + 1);
    if (record.starts_with('"')) field += '"';
  }
  return field;
}

Result<void> parse_csv_record(std::string_view record, Rows& rows) {
  std::string_view separator;
  for (const Column& column : rows.table().columns) {
    if (!record.starts_with(separator)) return fail(Code::corrupt, "column {} is missing", column.name);
    record.remove_prefix(separator.size());
    separator = ",";
    const auto field = pop_csv_field(record);
    if (!field) rows.add_null();
    else if (needs_formula_guard(column.type)) TRY(parse_cell(tabular::remove_formula_guard(*field), column, rows));
    else TRY(parse_cell(*field, column, rows));
  }
  if (!record.empty()) return fail(Code::corrupt, "there is text after the last column");
  rows.end_row();
  return {};
}

}  // namespace

Rows to_change_log(const Rows& rows, std::uint64_t revision) {
  auto table = std::make_shared<Table>(rows.table());
  table->columns.push_back({unused_column_name(table->columns, "_revision"), ColumnType::integer});
  table->columns.push_back({unused_column_name(table->columns, "_sequence"), ColumnType::integer});
  table->columns.push_back({unused_column_name(table->columns, "_deleted"), ColumnType::boolean});
  Rows changes(table);
  for (std::size_t row = 0; row < rows.size(); ++row) {
    for (std::size_t i = 0; i < rows.table().columns.size(); ++i) copy_cell(rows, row, i, changes);
    changes.add_integer(static_cast<std::int64_t>(revision));
    changes.add_integer(static_cast<std::int64_t>(row));
    changes.add_integer(rows.is_deletion(row) ? 1 : 0);
    changes.end_row();
  }
  return changes;
}

// The size of a batch is bounded, so one row group is enough.
Result<void> write_parquet_table(const std::string& path, const Rows& rows) {
  const ParquetLayout layout = parquet_layout_of(rows.table());
  std::vector<tabular::ColumnValues> values(layout.columns.size());
  for (std::size_t row = 0; row < rows.size(); ++row)
    for (std::size_t i = 0; i < values.size(); ++i) copy_cell(rows, row, layout.sources[i], values[i]);
  auto writer = TRY(tabular::ParquetWriter::create(path, layout.columns));
  TRY(writer.write_row_group(values));
  return writer.finish();
}

Result<void> read_parquet_table(const std::string& path, const TablePtr& table, const RowVisitor& visit) {
  auto reader = TRY(tabular::ParquetReader::open(path));
  if (reader.columns() != parquet_layout_of(*table).columns)
    return fail(Code::corrupt, "{} does not have the columns of table {}", path, table->name);
  Rows rows(table);
  for (std::size_t group = 0; group < reader.row_group_count(); ++group) {
    const auto values = TRY(reader.read_row_group(group));
    for (std::size_t row = 0; row < values.front().size(); ++row) {
      for (std::size_t i = 0; i < table->columns.size(); ++i) {
        if (values[i].is_null(row)) rows.add_null();
        else if (is_stored_as_integer(table->columns[i].type)) rows.add_integer(values[i].integer(row));
        else rows.add_text(values[i].text(row));
      }
      rows.end_row();
      TRY(visit_if_full(rows, visit));
    }
  }
  return visit(rows);
}

void write_csv_table(std::ostream& out, const Rows& rows) {
  out << csv_header_of(rows.table()) << '\n';
  std::string record;
  for (std::size_t row = 0; row < rows.size(); ++row) {
    record.clear();
    for (std::size_t i = 0; i < rows.table().columns.size(); ++i) {
      if (i > 0) record += ',';
      if (rows.is_null(row, i)) continue;
      if (needs_formula_guard(rows.table().columns[i].type)) tabular::append_csv_text(record, rows.text(row, i));
      else tabular::append_csv_field(record, format_cell(rows, row, i));
    }
    out << record << '\n';
  }
}

Result<void> read_csv_table(std::istream& in, std::string_view name, const TablePtr& table, const RowVisitor& visit) {
  std::string record;
  if (!read_csv_record(in, record) || record != csv_header_of(*table))
    return fail(Code::corrupt, "{} does not have the columns of table {}", name, table->name);
  Rows rows(table);
  for (std::size_t number = 1; in.peek() != std::istream::traits_type::eof(); ++number) {
    if (!read_csv_record(in, record)) return fail(Code::corrupt, "{} is truncated in row {}", name, number);
    if (const auto parsed = parse_csv_record(record, rows); !parsed)
      return fail(parsed.error(), "{}, row {}: {}", name, number, parsed.error().text);
    TRY(visit_if_full(rows, visit));
  }
  if (in.bad()) return fail(Code::io, "cannot read {}", name);
  return visit(rows);
}

}  // namespace hanse::exporter
