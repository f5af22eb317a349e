// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the rows of one commit and table as a Parquet or CSV file, and reads them back. Nothing here syncs.
#pragma once

#include <iosfwd>

#include "apps/export/model/sink.hpp"

namespace hanse::exporter {

// Returns a mirror's rows with the additional columns _revision, _sequence and _deleted.
Rows to_change_log(const Rows& rows, std::uint64_t revision);

// After the table's columns, the file has a decimal column for each big integer.
Result<void> write_parquet_table(const std::string& path, const Rows& rows);
Result<void> read_parquet_table(const std::string& path, const TablePtr& table, const RowVisitor& visit);

// Null is an empty field, and empty text is a pair of quotes. tabular::Reader does not tell these apart.
void write_csv_table(std::ostream& out, const Rows& rows);
// `name` appears in errors. Errors: io, corrupt, and whatever `visit` returns.
Result<void> read_csv_table(std::istream& in, std::string_view name, const TablePtr& table, const RowVisitor& visit);

}  // namespace hanse::exporter
