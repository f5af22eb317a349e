// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sstream>

#include "apps/export/streams/row_text.hpp"
#include "apps/export/streams/table_file.hpp"
#include "base/fuzz_target.hpp"

// Whatever decodes as a JSON row or as a CSV file survives both encodings.
FUZZ_TARGET(export_rows, .per_byte = 1024) {
  using namespace hanse;
  using namespace hanse::exporter;
  using enum ColumnType;
  const TablePtr table = std::make_shared<Table>(
      Table{.columns = {{"n", integer}, {"f", boolean}, {"t", timestamp}, {"b", bytes}, {"s", text}}});
  const RowVisitor check_round_trip = [&](const Rows& rows) {
    Rows decoded(table);
    for (std::size_t row = 0; row < rows.size(); ++row) decode_json_row(encode_json_row(rows, row), decoded).value();
    std::stringstream csv;
    write_csv_table(csv, decoded);
    std::size_t count = 0;
    const RowVisitor compare = [&](const Rows& chunk) {
      for (std::size_t row = 0; row < chunk.size(); ++row)
        CHECK(encode_json_row(chunk, row) == encode_json_row(rows, count + row));
      count += chunk.size();
      return Result<void>();
    };
    read_csv_table(csv, "copy", table, compare).value();
    CHECK(count == rows.size());
    return Result<void>();
  };
  if (Rows rows(table); decode_json_row(as_text(input), rows)) check_round_trip(rows).value();
  std::istringstream csv{std::string(as_text(input))};
  const auto result = read_csv_table(csv, "input", table, check_round_trip);
  CHECK(result || result.error().code == Code::corrupt);
}
