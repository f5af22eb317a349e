// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tables of an export, independent of any database. Each sink chooses its own representation of a column type.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hanse::exporter {

// Names consist of a-z, 0-9 and _, and may be SQL keywords. They avoid the names that a database reserves even in
// quotes, such as xmin and sqlite_master.
constexpr std::size_t kNameSizeMax = 63;
// A table with this many columns of any type fits in every sink.
constexpr std::size_t kColumnCountMax = 100;

enum class ColumnType : std::uint8_t {
  // These are stored with Rows::add_integer().
  boolean,
  integer,
  timestamp,  // milliseconds since 1970 in UTC, within the years 1970 to 9999
  // These are stored with Rows::add_text().
  big_integer,  // decimal digits without leading zeros, after an optional minus sign
  hex,          // an address or a hash in lower case, with 0x except on Fabric; at most 66 characters
  bytes,
  text,  // valid UTF-8 without NUL
  json,  // valid for jsonb and MySQL: no \u0000, lone surrogates, repeated keys or huge numbers, at most 30 levels
};

constexpr bool is_stored_as_integer(ColumnType type) { return type <= ColumnType::timestamp; }

// Every column outside the key may be null.
struct Column {
  std::string name;
  ColumnType type = ColumnType::text;
  std::uint16_t bits = 256;  // of a big_integer
  bool is_indexed = false;   // only for integer, timestamp and hex columns
  bool operator==(const Column&) const = default;
};

enum class TableKind : std::uint8_t {
  history,  // Rows are only appended, and no key occurs twice.
  mirror,   // A row replaces or deletes the row with the same key. Sinks that cannot update record each change.
};

// The definition of a table never changes once a sink has it.
struct Table {
  std::string name;
  TableKind kind = TableKind::history;
  std::vector<Column> columns;
  std::size_t key_size = 1;      // The key is the first `key_size` columns, each an integer or hex.
  std::size_t block_column = 0;  // The index of the column with the block number. In history tables it is 0.
  bool operator==(const Table&) const = default;
};

}  // namespace hanse::exporter
