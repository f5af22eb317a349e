// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The pieces of SQL text that all engines share.
#pragma once

#include <functional>
#include <span>

#include "apps/export/model/table.hpp"

namespace hanse::exporter::sql {

// Starts the name of each table and index that the sink creates for itself.
constexpr std::string_view kReservedPrefix = "_hanse_";

using Columns = std::span<const Column>;
inline Columns key_columns(const Table& table) { return Columns(table.columns).first(table.key_size); }

std::string quote_name(std::string_view name);
// Returns a string literal. Every session is configured to treat a backslash as an ordinary character.
std::string quote_text(std::string_view text);

std::string join_columns(Columns columns, const std::function<std::string(const Column&)>& format,
                         std::string_view separator = ", ");
std::string column_names(Columns columns);
// Returns "(?, ?, ...)" with a parameter for each column.
std::string row_parameters(const Table& table);
// Returns a condition with a parameter for each key column.
std::string key_condition(const Table& table);
// Returns the clause that makes an INSERT an upsert in SQLite and PostgreSQL, or nothing for a history table.
std::string on_conflict_clause(const Table& table);
// Returns the name of a column's index, or of the primary key if `column` is empty. Indexes share a namespace with
// tables, whose names can come from a transaction, so a default name such as x_pkey could block a later table.
std::string index_name(std::string_view table, std::string_view column);

}  // namespace hanse::exporter::sql
