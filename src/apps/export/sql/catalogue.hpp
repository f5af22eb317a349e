// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sink's own tables, and the DDL of the exported ones.
//
//   _hanse_export   one row: the version of the table layouts, and the revision
//   _hanse_state    the export's State
//   _hanse_tables   the name and definition of each table that the export created
//
// MySQL cannot roll DDL back, so every step can be repeated after a crash. The row of _hanse_export is written last and
// marks the three as complete. An exported table is first announced, then created, then marked as created: an announced
// table may or may not exist, a created one must, and a table without an entry belongs to another application.
#pragma once

#include "apps/export/sql/connection.hpp"

namespace hanse::exporter::sql {

// Creates the sink's own tables if necessary, and waits for a commit that another session has in flight.
Result<void> prepare_for_writing(Connection& connection);
// Returns an empty checkpoint if nothing was exported here. Errors: newer_data, corrupt.
Result<Checkpoint> read_checkpoint(Connection& connection);
// Increments the revision, and locks it until the transaction ends. Errors: in_use if it is not `revision`.
Result<void> advance_revision(Connection& connection, std::uint64_t revision);
// Returns the changes as rows of the mirror _hanse_state.
Rows state_rows(const State& changes);

// Returns false if the export has not created the table yet. Errors: bad_config if the table is not the export's or has
// another definition, corrupt if it was dropped.
Result<bool> is_table_created(Connection& connection, const Table& table);
// Creates the table unless it exists. Its errors include those of is_table_created().
Result<void> create_table(Connection& connection, const Table& table);
Result<void> create_table_indexes(Connection& connection, const Table& table);

// Streams the rows that satisfy an SQL condition, in bounded chunks.
Result<void> select_rows(Connection& connection, const TablePtr& table, std::string_view condition,
                         const RowVisitor& visit);

}  // namespace hanse::exporter::sql
