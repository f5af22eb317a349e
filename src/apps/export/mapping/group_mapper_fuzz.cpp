// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "apps/export/mapping/test_chain.hpp"
#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/fuzz_target.hpp"
#include "codec/abi_json.hpp"

namespace hanse::exporter::mapping {
namespace {

void check_rows(const Rows& rows) {
  std::set<std::string> names;
  const std::vector<Column>& columns = rows.table().columns;
  CHECK(columns.size() <= kColumnCountMax && rows.table().name.size() <= kNameSizeMax);
  for (std::size_t column = 0; column < columns.size(); ++column) {
    names.insert(columns[column].name);
    CHECK(columns[column].name.size() <= kNameSizeMax);
    for (std::size_t row = 0; row < rows.size(); ++row) {
      const std::string text = cell_text(rows, row, column);
      CHECK(columns[column].type == ColumnType::bytes || is_clean_text(text));
      CHECK(columns[column].type != ColumnType::json || nlohmann::json::accept(text));
    }
  }
  CHECK(names.size() == columns.size());
}

// Returns a block with the data in a call, a result and a log, in both encodings.
SourceBlock block_with_data(const abi::Declaration& declaration, BytesView data) {
  std::vector<Transaction> calls(2, test_call(1, declaration.signature(), data));
  calls[1].path = "/c";
  Receipt receipt{.output = to_bytes(data)};
  for (const std::string& topic : {declaration.signature(), declaration.name}) {
    receipt.logs.push_back(test_log(1, topic, {1, 2, 3}, to_bytes(data)));
    receipt.logs.back().topics.resize(declaration.topic_count());
  }
  return test_block(calls, {receipt, receipt});
}

}  // namespace

// The input is a line with an ABI, followed by data. The rows are valid, and the state restores the same tables.
FUZZ_TARGET(export_mapping, .per_byte = 4096, .fixed = 128U << 20) {
  const std::string line(as_text(input).substr(0, as_text(input).find('\n')));
  const auto declarations = abi::parse_abi(line);
  const auto mapper = make_group_mapper(test_options(line), {}, 0, {});
  if (!mapper || declarations.value().empty()) return;
  Batch batch;
  (*mapper)->add_block(block_with_data(declarations->front(), input.subspan(std::min(line.size() + 1, input.size()))),
                       batch);
  (*mapper)->finish_batch(batch);
  for (const Rows& rows : batch.tables) check_rows(rows);
  const auto restored = make_group_mapper(test_options(line), {}, 0, batch.state_changes).value();
  CHECK(restored->next_block() == 1);
  const auto is_same = [](const TablePtr& a, const TablePtr& b) { return *a == *b; };
  CHECK(std::ranges::equal(restored->tables(), (*mapper)->tables(), is_same));
}

}  // namespace hanse::exporter::mapping
