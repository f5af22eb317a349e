// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/comparison.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "base/seeded_hash.hpp"

namespace hanse::exporter {
namespace {

constexpr int kJsonDepthMax = 64;

// Databases reorder keys and rewrite numbers, such as 1e2 as 100. Returns false if the value is nested too deeply.
bool normalise_numbers(nlohmann::json& json, int depth) {
  if (depth > kJsonDepthMax) return false;
  if (json.is_number()) json = json.get<double>() + 0.0;  // The addition turns -0 into 0.
  if (!json.is_structured()) return true;
  for (nlohmann::json& member : json)
    if (!normalise_numbers(member, depth + 1)) return false;
  return true;
}

std::string canonical_json(std::string_view text) {
  auto json = nlohmann::json::parse(text, nullptr, false);
  return !json.is_discarded() && normalise_numbers(json, 0) ? json.dump() : std::string(text);
}

std::string cell_text(const Rows& rows, std::size_t row, std::size_t column) {
  const ColumnType type = rows.table().columns[column].type;
  if (is_stored_as_integer(type)) return std::to_string(rows.integer(row, column));
  return type == ColumnType::json ? canonical_json(rows.text(row, column)) : std::string(rows.text(row, column));
}

std::string describe_key(const Rows& rows, std::size_t row) {
  std::string key;
  for (std::size_t column = 0; column < rows.table().key_size; ++column) {
    if (column > 0) key += ' ';
    key.append(rows.table().columns[column].name).append("=").append(cell_text(rows, row, column));
  }
  return key;
}

}  // namespace

void Differences::add(RowDifference difference) {
  ++count;
  if (examples.size() < kExampleCountMax) examples.push_back(std::move(difference));
}

std::vector<std::uint64_t> TableComparison::digest_row(const Rows& rows, std::size_t row) const {
  std::vector<std::uint64_t> digests(table_->columns.size());
  for (std::size_t column = table_->key_size; column < digests.size(); ++column) {
    if (rows.is_null(row, column) || (ignores_block_ && column == table_->block_column)) continue;
    digests[column] = seeded_hash(as_bytes(cell_text(rows, row, column))) | 1;
  }
  return digests;
}

void TableComparison::add_expected(const Rows& rows, bool is_optional) {
  for (std::size_t row = 0; row < rows.size(); ++row) {
    if (rows.is_deletion(row)) expected_.erase(describe_key(rows, row));
    else
      expected_[describe_key(rows, row)] = {digest_row(rows, row), rows.integer(row, table_->block_column),
                                            is_optional};
  }
}

void TableComparison::add_stored(const Rows& rows, std::size_t row, Differences& differences) {
  if (skipped_blocks_.contains(rows.integer(row, table_->block_column))) return;
  const std::string key = describe_key(rows, row);
  const auto expected = expected_.extract(key);
  if (!expected) {
    differences.add({DifferenceKind::extra, table_->name, key, {}});
    return;
  }
  ++checked_count_;
  const std::vector<std::uint64_t> stored = digest_row(rows, row);
  std::vector<std::string> columns;
  for (std::size_t column = 0; column < stored.size(); ++column)
    if (stored[column] != expected.mapped().digests[column]) columns.push_back(table_->columns[column].name);
  if (!columns.empty()) differences.add({DifferenceKind::changed, table_->name, key, std::move(columns)});
}

std::size_t TableComparison::finish(Differences& differences) {
  for (const auto& [key, row] : expected_) {
    if (row.is_optional || skipped_blocks_.contains(row.block)) continue;
    differences.add({DifferenceKind::missing, table_->name, key, {}});
    ++checked_count_;
  }
  expected_.clear();
  skipped_blocks_.clear();
  return std::exchange(checked_count_, 0);
}

std::size_t TableComparison::memory_bytes() const {
  constexpr std::size_t kEntryBytes = 200;  // the key and the map's overhead
  return size() * (kEntryBytes + (table_->columns.size() * sizeof(std::uint64_t)));
}

}  // namespace hanse::exporter
