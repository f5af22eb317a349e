// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows of one table. All values share two buffers, so adding a row rarely allocates.
#pragma once

#include <memory>

#include "apps/export/model/table.hpp"

namespace hanse::exporter {

// Shared by the mapper that defines the table and the batches that are still waiting for the sink.
using TablePtr = std::shared_ptr<const Table>;

class Rows {
 public:
  explicit Rows(TablePtr table) : table_(std::move(table)) {}

  // Add one value per column, in order, and then call end_row().
  void add_null() { cells_.push_back({0, 0, true}); }
  void add_integer(std::int64_t value) { cells_.push_back({value, 0, false}); }
  void add_text(std::string_view value) {
    cells_.push_back({static_cast<std::int64_t>(text_.size()), static_cast<std::uint32_t>(value.size()), false});
    text_.append(value);
  }
  // A deletion removes the row with this key from a mirror. It has its key and block number; the rest may be null.
  void end_row(bool is_deletion = false);
  // Copies a row from other rows of the same table.
  void add_row(const Rows& other, std::size_t row);

  const Table& table() const { return *table_; }
  const TablePtr& table_ptr() const { return table_; }
  std::size_t size() const { return deletions_.size(); }
  std::size_t memory_bytes() const { return text_.size() + (cells_.size() * sizeof(Cell)); }

  bool is_deletion(std::size_t row) const { return deletions_[row]; }
  bool is_null(std::size_t row, std::size_t column) const { return cell(row, column).is_null; }
  std::int64_t integer(std::size_t row, std::size_t column) const { return cell(row, column).value; }
  // The view is valid until the next value is added.
  std::string_view text(std::size_t row, std::size_t column) const {
    const Cell& found = cell(row, column);
    return {text_.data() + found.value, found.size};
  }

 private:
  struct Cell {
    std::int64_t value = 0;  // an integer, or an offset in text_
    std::uint32_t size = 0;
    bool is_null = false;
  };

  const Cell& cell(std::size_t row, std::size_t column) const {
    return cells_[(row * table_->columns.size()) + column];
  }

  TablePtr table_;
  std::vector<Cell> cells_;
  std::string text_;
  std::vector<bool> deletions_;
};

}  // namespace hanse::exporter
