// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one commit stores: the rows of whole blocks, and the state from which the export resumes after them.
#pragma once

#include <map>

#include "apps/export/model/rows.hpp"

namespace hanse::exporter {

// Cursors, the chain's identity, the catalogue of tables and the children of factories. Sinks do not interpret it. Keys
// are lower-case ASCII without whitespace, of at most 200 bytes. Values are UTF-8 without NUL, of at most 512 KiB.
using State = std::map<std::string, std::string, std::less<>>;

struct Batch {
  // The blocks that the rows come from. A range can recur, because a new ABI is backfilled and a snapshot has pages.
  std::int64_t first_block = 0;
  std::int64_t last_block = 0;
  std::vector<Rows> tables;  // One entry per table. A mirror's rows apply in order, and a key may occur several times.
  State state_changes;       // An empty value deletes the key.

  // Returns the entry for the table, and adds it if necessary. The reference is valid until another entry is added.
  Rows& rows_of(const TablePtr& table);
  std::size_t row_count() const;
  std::size_t memory_bytes() const;
};

void apply_state_changes(State& state, const State& changes);

}  // namespace hanse::exporter
