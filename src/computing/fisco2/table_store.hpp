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

// Returns the value fields, separated by commas.
std::string join_value_fields(const TableSchema& table);

// Validates the arguments of createTable, and reverts if they are invalid.
Result<TableSchema> make_schema(Context& call, std::string_view name, std::string_view key_field,
                                std::string_view value_fields);
Result<std::optional<TableSchema>> find_table(Context& call, std::string_view stored_name);
Result<void> store_table(Context& call, const TableSchema& table);

using RowValues = std::vector<std::string>;  // One for each column. A field that was never set is empty.
using RowVisitor = std::function<Result<void>(const RowValues&)>;

Result<bool> has_rows(Context& call, const TableSchema& table, std::string_view key);
// Visits the matching rows in insertion order. A condition on a field that the table lacks matches no row.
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
