// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/model/batch.hpp"

#include <algorithm>

namespace hanse::exporter {

Rows& Batch::rows_of(const TablePtr& table) {
  const auto found = std::ranges::find(tables, table, &Rows::table_ptr);
  return found == tables.end() ? tables.emplace_back(table) : *found;
}

std::size_t Batch::row_count() const {
  std::size_t count = 0;
  for (const Rows& rows : tables) count += rows.size();
  return count;
}

std::size_t Batch::memory_bytes() const {
  std::size_t bytes = 0;
  for (const Rows& rows : tables) bytes += rows.memory_bytes();
  return bytes;
}

void apply_state_changes(State& state, const State& changes) {
  for (const auto& [key, value] : changes) {
    if (value.empty()) state.erase(key);
    else state[key] = value;
  }
}

}  // namespace hanse::exporter
