// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stores 2.x tables, in which one key has any number of rows in insertion order.
//
// The state has no range scans, so a key's rows form a linked list. Its head holds the sequence numbers of the first
// row and of the next row to be inserted, and each row holds the number that follows it. An insertion therefore writes
// two entries however many rows the key has, a query stops at its limit, and removed rows cost later queries nothing.
// Different keys share no entry that is written, so their transactions can run in parallel.
//
// These functions charge gas, but do not check the table's writers (writers.hpp).
#pragma once

#include <algorithm>

#include "computing/fisco2/context.hpp"
#include "computing/fisco2/entry.hpp"

namespace hanse::precompiled::fisco2 {

constexpr std::size_t kTableNameSizeMax = 48;
constexpr std::string_view kUserTablePrefix = "u_";

// Returns the name under which a contract's table is stored, which cannot be that of a system table.
inline std::string user_table_name(std::string_view name) { return std::string(kUserTablePrefix).append(name); }

struct TableSchema {
  std::string name;                  // As stored.
  std::vector<std::string> columns;  // The key field comes first.
  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.columns);
  }
};

bool is_valid_name(std::string_view name);  // Checks the characters of a table's or a field's name.
// Returns the value fields, separated by commas.
std::string join_value_fields(const TableSchema& table);

// Returns the table's row in _sys_tables_, whose first field is the key.
std::vector<Field> catalogue_row(const TableSchema& table);

// Validates the arguments of createTable, and reverts if they are invalid.
Result<TableSchema> make_schema(Context& call, std::string_view name, std::string_view key_field,
                                std::string_view value_fields);
Result<std::optional<TableSchema>> find_table(Context& call, std::string_view stored_name);
Result<void> store_table(Context& call, const TableSchema& table);

// The layout in the state, which exports read too (docs/internals/storage/keys.md).
constexpr std::string_view kSchemaTable = "fisco2_tables";  // stored name → TableSchema
constexpr std::string_view kRowTablePrefix = "fisco2/";     // hash(key) → ListHead; hash(key) sequence(8) → StoredRow

struct ListHead {
  std::string key;  // Keeps the state readable, since it is addressed by the key's hash.
  std::uint64_t first = 0;
  std::uint64_t end = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.key);
    field(2, self.first);
    field(3, self.end);
  }
};

struct StoredRow {
  std::uint64_t next = 0;
  std::vector<std::string> values;  // One for each column. The key's column is stored empty.
  // The sorted columns that were never set. Without Feature::fisco2_rules_v2, they are stored as set and empty.
  std::vector<std::uint32_t> unset = {};

  bool is_set(std::size_t column) const { return !std::ranges::binary_search(unset, column); }
  static void fields(auto& self, auto&& field) {
    field(1, self.next);
    field(2, self.values);
    field(3, self.unset);
  }
};

// Returns the fields that are set, in the order of the columns.
std::vector<Field> set_fields_of(const TableSchema& table, StoredRow row);

using RowVisitor = std::function<Result<void>(std::vector<Field>)>;

Result<bool> has_rows(Context& call, const TableSchema& table, std::string_view key);
// Visits the matching rows in insertion order. A condition on a field never matches a row that lacks it.
Result<void> select_rows(Context& call, const TableSchema& table, std::string_view key, const Condition& condition,
                         const RowVisitor& visit);

// These return the number of rows that they affected. They revert if the entry has a field that the table lacks, or
// if a key or value is too long. An insertion ignores the entry's key field; an update reverts if it differs from
// `key`.
Result<std::int64_t> insert_row(Context& call, const TableSchema& table, std::string_view key, const Entry& entry);
Result<std::int64_t> update_rows(Context& call, const TableSchema& table, std::string_view key, const Entry& entry,
                                 const Condition& condition);
Result<std::int64_t> remove_rows(Context& call, const TableSchema& table, std::string_view key,
                                 const Condition& condition);

}  // namespace hanse::precompiled::fisco2
