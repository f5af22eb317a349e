// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/typed_table.hpp"

#include "apps/export/mapping/names.hpp"

namespace hanse::exporter::mapping {
namespace {

constexpr std::size_t kValueColumnCountMax = 90;
static_assert(kValueColumnCountMax + 10 <= kColumnCountMax);

std::vector<Column> leading_columns(bool is_event) {
  using enum ColumnType;
  std::vector<Column> columns = is_event ? log_columns("address") : transaction_columns();
  if (!is_event)
    columns.insert(columns.end(), {{"address", hex}, {"sender", hex}, {"value", big_integer}, {"success", boolean}});
  for (Column& column : columns) {
    column.is_indexed = column.name == "transaction_hash" || column.name == "block_time";
    column.name.insert(0, "_");
  }
  return columns;
}

Column column_of(const Leaf& leaf, std::set<std::string>& used_names) {
  std::string name = snake_case(fmt::format("{}{}", fmt::join(leaf.names, "_"), leaf.is_hash ? "_hash" : ""));
  if (name.empty()) name = "arg";
  Column column{add_column_name(std::move(name), used_names), column_type_of(leaf.type)};
  if (column.type == ColumnType::big_integer) column.bits = static_cast<std::uint16_t>(leaf.type.size * 8);
  column.is_indexed = leaf.type.is_indexed && (column.type == ColumnType::hex || column.type == ColumnType::integer);
  return column;
}

}  // namespace

TypedTable::TypedTable(const std::string& name, const abi::Declaration& declaration, Suite suite)
    : decoder_(declaration, suite) {
  Table table{.name = name, .columns = leading_columns(declaration.is_event), .key_size = 2};
  std::vector<Leaf> leaves = input_leaves(declaration);
  std::ranges::move(output_leaves(declaration), std::back_inserter(leaves));
  value_column_count_ = std::min(leaves.size(), kValueColumnCountMax);
  std::set<std::string> used_names;
  for (std::size_t i = 0; i < leaves.size(); ++i) {
    Column column = column_of(leaves[i], used_names);
    if (i < value_column_count_) table.columns.push_back(std::move(column));
    else overflow_keys_.push_back(std::move(column.name));
  }
  if (!overflow_keys_.empty()) table.columns.push_back({"_overflow", ColumnType::json});
  table.columns.push_back({"_lossy", ColumnType::boolean});
  table_ = std::make_shared<const Table>(std::move(table));
}

void TypedTable::add_event(const LogContext& log, Batch& batch) const {
  RowWriter row(batch.rows_of(table_), log);
  finish_row(row.context(log));
}

void TypedTable::add_call(const TransactionContext& tx, Batch& batch) {
  const bool is_success = tx.receipt.status == 0;
  RowWriter row(batch.rows_of(table_), tx);
  row.context(tx).address_or_null(tx.transaction.to).literal(tx.sender.view());
  row.decimal(tx.transaction.value).boolean(is_success);
  if (is_success && decoder_.decode_output(tx.transaction, tx.receipt) != Outcome::decoded) row.mark_lossy();
  finish_row(row);
}

void TypedTable::finish_row(RowWriter& row) const {
  const std::span<const abi::View> values = decoder_.values();
  const std::size_t count = std::min(values.size(), value_column_count_);
  for (const abi::View& value : values.first(count)) row.value(value);
  for (std::size_t i = count; i < value_column_count_; ++i) row.null();
  if (!overflow_keys_.empty()) row.object(overflow_keys_, values.subspan(count));
  row.end_with_lossy_flag();
}

}  // namespace hanse::exporter::mapping
