// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/model/rows.hpp"

#include "base/check.hpp"

namespace hanse::exporter {

void Rows::end_row(bool is_deletion) {
  deletions_.push_back(is_deletion);
  CHECK(cells_.size() == size() * table_->columns.size());
}

void Rows::add_row(const Rows& other, std::size_t row) {
  for (std::size_t column = 0; column < table_->columns.size(); ++column) {
    if (other.is_null(row, column)) add_null();
    else if (is_stored_as_integer(table_->columns[column].type)) add_integer(other.integer(row, column));
    else add_text(other.text(row, column));
  }
  end_row(other.is_deletion(row));
}

}  // namespace hanse::exporter
