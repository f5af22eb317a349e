// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Indexes blocks by log address and topic, for queries over many blocks. Blocks are grouped into sections of about
// 130,000 items (log_filter.hpp). A section lists each item's blocks, in pages keyed by the item's first byte. For each
// address and topic, a query reads one page of about 4 KiB per section, and then only the matching blocks
// (docs/internals/storage/keys.md, rows 93 and 94). Above the last section it reads the per-block filters.
//
// Background jobs build sections from receipts, so block writes pay nothing and existing chains are indexed over time.
#pragma once

#include <optional>

#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

// Covers the blocks after the previous section. Those below `first` have no logs.
struct LogSection {
  BlockNumber first = 0, last = 0;
};

class LogIndexer {
 public:
  explicit LogIndexer(std::size_t filter_bytes = 160u << 10) : filter_bytes_(filter_bytes) {}

  // Builds the next section, or returns nothing if there are too few new logs. Write the batch before destroying the
  // indexer. Calls must not overlap, and must pass successive views of one ledger.
  Result<std::optional<kv::WriteBatch>> next(const LedgerView& view);

 private:
  Result<void> count(const LedgerView& view);

  const std::size_t filter_bytes_;      // of a section's blocks: ten bits an item
  std::optional<BlockNumber> counted_;  // up to here; none: not begun
  std::vector<BlockNumber> blocks_;     // with logs, that are in no section yet
  std::size_t bytes_ = 0;               // of their filters
  bool is_full_ = false;
};

// Returns the sections that overlap the blocks `first` to `last`, in order.
Result<std::vector<LogSection>> log_sections(const kv::Snapshot& snapshot, BlockNumber first, BlockNumber last);

// Returns the section's blocks that may match the query, in order, or nothing if there are too many.
Result<std::optional<std::vector<BlockNumber>>> blocks_with(const kv::Snapshot& snapshot, const LogSection& section,
                                                            const port::GetLogs& query);

}  // namespace hanse::ledger
