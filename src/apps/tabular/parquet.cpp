// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/parquet.hpp"

#include "apps/tabular/bridge_status.hpp"
#include "base/check.hpp"

namespace hanse::tabular {

ParquetWriter::ParquetWriter(std::string path, HanseParquetWriter* handle)
    : path_(std::move(path)), handle_(handle, tables_parquet_writer_free) {}

Result<ParquetWriter> ParquetWriter::create(const std::string& path, std::span<const ParquetColumn> columns) {
  std::vector<tables_column> views;
  views.reserve(columns.size());
  for (const ParquetColumn& column : columns)
    views.push_back({to_bridge(column.name), std::to_underlying(column.type)});
  HanseParquetWriter* handle = nullptr;
  TRY(check_write(tables_parquet_create(to_bridge(path), views.data(), views.size(), &handle), path));
  return ParquetWriter(path, handle);
}

Result<void> ParquetWriter::write_row_group(std::span<const ColumnValues> columns) {
  std::vector<tables_values> views;
  views.reserve(columns.size());
  for (const ColumnValues& column : columns) {
    CHECK(column.integers.size() == column.size());
    views.push_back({column.size(), column.nulls.data(), column.integers.data(), to_bridge(column.bytes)});
  }
  return check_write(tables_parquet_write(handle_.get(), views.data(), views.size()), path_);
}

Result<void> ParquetWriter::finish() { return check_write(tables_parquet_finish(handle_.get()), path_); }

ParquetReader::ParquetReader(std::string path, HanseParquetReader* handle)
    : path_(std::move(path)), handle_(handle, tables_parquet_reader_free) {}

Result<ParquetReader> ParquetReader::open(const std::string& path) {
  HanseParquetReader* handle = nullptr;
  tables_layout layout{};
  TRY(check_read(tables_parquet_open(to_bridge(path), &handle, &layout), path, Code::corrupt));
  ParquetReader reader(path, handle);
  reader.row_group_count_ = layout.row_group_count;
  for (const tables_column& column : std::span(layout.columns, layout.column_count)) {
    reader.columns_.push_back({std::string(from_bridge(column.name)), static_cast<ParquetType>(column.type)});
  }
  return reader;
}

Result<ColumnValues> ParquetReader::read_column(std::size_t row_group, std::size_t column) {
  tables_values view{};
  TRY(check_read(tables_parquet_read(handle_.get(), row_group, column, &view), path_, Code::corrupt));
  return ColumnValues{.nulls = {view.nulls, view.nulls + view.row_count},
                      .integers = {view.integers, view.integers + view.row_count},
                      .bytes = std::string(from_bridge(view.bytes))};
}

Result<std::vector<ColumnValues>> ParquetReader::read_row_group(std::size_t row_group) {
  std::vector<ColumnValues> values(columns_.size());
  for (std::size_t column = 0; column < values.size(); ++column) values[column] = TRY(read_column(row_group, column));
  return values;
}

}  // namespace hanse::tabular
