// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The text and JSON forms of rows, which CSV files, Kafka messages and webhooks share.
#pragma once

#include "apps/export/model/sink.hpp"

namespace hanse::exporter {

// Returns a value that is not null as text: true or false, decimal digits, an ISO time, or bytes as 0x and hex.
std::string format_cell(const Rows& rows, std::size_t row, std::size_t column);
// Reverses format_cell(), and adds the value to the current row. Errors: corrupt.
Result<void> parse_cell(std::string_view text, const Column& column, Rows& rows);

// These return a flat object on one line. Only booleans, integers and null are not strings.
std::string encode_json_row(const Rows& rows, std::size_t row);
std::string encode_json_key(const Rows& rows, std::size_t row);
// Reverses encode_json_row(). After an error, `rows` is unusable. Errors: corrupt.
Result<void> decode_json_row(std::string_view json, Rows& rows);
// Sets the longest strings of an encoded row to null until it fits, and lists their columns under "$omitted". Any row
// fits in 32,000 bytes with its key intact.
std::string shrink_json_row(std::string json, std::size_t size_max);

// Returns the stored form of a table's definition, by which a sink detects a different table of the same name.
std::string encode_definition(const Table& table);
// Fails with bad_config unless `stored` is the table's definition.
Result<void> check_definition(const Table& table, std::string_view stored);
// Fails with in_use if the revisions differ.
Result<void> check_sink_revision(std::uint64_t stored, std::uint64_t expected);
// Fails with not_supported for a mirror, whose current rows cannot be derived from its changes in bounded memory.
Result<void> check_scannable(const Table& table);

// Passes the rows to `visit` and clears them, if they fill a chunk.
Result<void> visit_if_full(Rows& rows, const RowVisitor& visit);

}  // namespace hanse::exporter
