// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes flat Parquet files with nullable columns and Snappy compression, and reads such files back. Memory use is
// proportional to one row group. The same calls always produce the same bytes.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

struct HanseParquetWriter;
struct HanseParquetReader;

namespace hanse::tabular {

enum class ParquetType : std::uint8_t {
  // These use add_integer().
  boolean,
  int64,
  timestamp,  // milliseconds since 1970 in UTC
  // These use add_text().
  string,
  json,
  binary,
  decimal,  // decimal(38,0), passed as decimal text. A value with more than 38 digits is stored as null.
};

struct ParquetColumn {
  std::string name;
  ParquetType type = ParquetType::string;
  bool operator==(const ParquetColumn&) const = default;
};

// The values of one column in one row group.
struct ColumnValues {
  std::vector<std::uint8_t> nulls;     // per row: 1 for null
  std::vector<std::int64_t> integers;  // per row: the integer, or the offset in `bytes` at which the text ends
  std::string bytes;

  void add_null() {
    nulls.push_back(1);
    integers.push_back(static_cast<std::int64_t>(bytes.size()));
  }
  void add_integer(std::int64_t value) {
    nulls.push_back(0);
    integers.push_back(value);
  }
  void add_text(std::string_view value) {
    bytes.append(value);
    add_integer(static_cast<std::int64_t>(bytes.size()));
  }

  std::size_t size() const { return nulls.size(); }
  bool is_null(std::size_t row) const { return nulls[row] != 0; }
  std::int64_t integer(std::size_t row) const { return integers[row]; }
  std::string_view text(std::size_t row) const {
    return {bytes.data() + (row == 0 ? 0 : integers[row - 1]), bytes.data() + integers[row]};
  }
  bool operator==(const ColumnValues&) const = default;
};

// All functions may fail with io. After an error, the file is unusable.
class ParquetWriter {
 public:
  // Creates or truncates the file.
  static Result<ParquetWriter> create(const std::string& path, std::span<const ParquetColumn> columns);
  // Takes one entry per column, all of the same size. Writes nothing if there are no rows.
  Result<void> write_row_group(std::span<const ColumnValues> columns);
  // Writes the footer, but does not sync the file.
  Result<void> finish();

 private:
  ParquetWriter(std::string path, HanseParquetWriter* handle);
  std::string path_;
  std::unique_ptr<HanseParquetWriter, void (*)(HanseParquetWriter*)> handle_;
};

// Only for files that ParquetWriter wrote: it trusts the sizes in the file. Errors: io, corrupt, not_supported.
class ParquetReader {
 public:
  static Result<ParquetReader> open(const std::string& path);
  const std::vector<ParquetColumn>& columns() const { return columns_; }
  std::size_t row_group_count() const { return row_group_count_; }
  Result<ColumnValues> read_column(std::size_t row_group, std::size_t column);
  Result<std::vector<ColumnValues>> read_row_group(std::size_t row_group);

 private:
  ParquetReader(std::string path, HanseParquetReader* handle);
  std::string path_;
  std::unique_ptr<HanseParquetReader, void (*)(HanseParquetReader*)> handle_;
  std::vector<ParquetColumn> columns_;
  std::size_t row_group_count_ = 0;
};

}  // namespace hanse::tabular
