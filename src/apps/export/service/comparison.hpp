// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the rows that a mapper produces with those that a sink returns.
#pragma once

#include <set>
#include <unordered_map>

#include "apps/export/model/rows.hpp"

namespace hanse::exporter {

enum class DifferenceKind : std::uint8_t { missing, extra, changed };

struct RowDifference {
  DifferenceKind kind = DifferenceKind::missing;
  std::string table;
  std::string key;                   // such as "block_number=7 log_index=0"
  std::vector<std::string> columns;  // those that changed
};

struct Differences {
  static constexpr std::size_t kExampleCountMax = 100;

  std::uint64_t count = 0;
  std::vector<RowDifference> examples;

  void add(RowDifference difference);
};

// Keeps a keyed 64-bit digest of each expected value. Add all expected rows, then the stored rows, then call finish().
class TableComparison {
 public:
  // With `ignores_block`, the block column may differ, as it does between two snapshots of a mirror.
  explicit TableComparison(TablePtr table, bool ignores_block = false)
      : table_(std::move(table)), ignores_block_(ignores_block) {}

  // A later row replaces or deletes an earlier row with the same key.
  // An optional row is not reported if it is missing.
  void add_expected(const Rows& rows, bool is_optional = false);
  // Leaves the block's rows out of the comparison. Returns false if they already were.
  bool skip_block(std::int64_t block) { return skipped_blocks_.insert(block).second; }
  void add_stored(const Rows& rows, std::size_t row, Differences& differences);
  // Reports the expected rows that were not stored, and empties the comparison. Returns how many it checked.
  std::size_t finish(Differences& differences);

  const TablePtr& table() const { return table_; }
  std::size_t size() const { return expected_.size(); }
  std::size_t memory_bytes() const;

 private:
  struct Expected {
    std::vector<std::uint64_t> digests;
    std::int64_t block = 0;
    bool is_optional = false;
  };

  std::vector<std::uint64_t> digest_row(const Rows& rows, std::size_t row) const;

  TablePtr table_;
  bool ignores_block_;
  std::unordered_map<std::string, Expected> expected_;
  std::set<std::int64_t> skipped_blocks_;
  std::size_t checked_count_ = 0;
};

}  // namespace hanse::exporter
