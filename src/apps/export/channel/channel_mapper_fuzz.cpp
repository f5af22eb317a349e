// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Any transaction must give rows that the sinks accept.
#include "apps/export/channel/portable_json.hpp"
#include "apps/export/channel/test_blocks.hpp"
#include "apps/export/model/values.hpp"
#include "base/check.hpp"
#include "base/display/clean_text.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::exporter {
namespace {

void check_cell(const Rows& rows, std::size_t row, std::size_t column) {
  if (rows.is_null(row, column)) {
    CHECK(column >= rows.table().key_size);
    return;
  }
  const ColumnType type = rows.table().columns[column].type;
  CHECK(type != ColumnType::text || is_clean_text(rows.text(row, column)));
  CHECK(type != ColumnType::json || is_portable_json(rows.text(row, column)));
  CHECK(type != ColumnType::hex || rows.text(row, column).size() <= 64);
}

FUZZ_TARGET(export_channel, .per_byte = 2048, .fixed = 4U << 20) {
  const std::string bytes(as_text(input));
  const std::string as_entry = fabric::encode(fabric::KeySet{.writes = {{bytes, false, bytes}}});
  const auto block =
      test_channel_block(0, {bytes, test_envelope({"a", bytes, {{"secret", bytes}}}), test_envelope({"a", as_entry})});
  Batch batch;
  const ChannelMapperOptions options{{"transactions", "events", "writes", "world_state", "private_state"}};
  make_channel_mapper(options, 0, {}).value()->add_block(block, batch);
  for (const Rows& rows : batch.tables)
    for (std::size_t row = 0; row < rows.size(); ++row)
      for (std::size_t column = 0; column < rows.table().columns.size(); ++column) check_cell(rows, row, column);
}

}  // namespace
}  // namespace hanse::exporter
