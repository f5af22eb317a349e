// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which ledger a sink contains, and how much of it. The cursor is part of the State, so it commits with the rows.
#pragma once

#include "apps/export/model/mapper.hpp"

namespace hanse::exporter {

struct BlockMark {
  BlockNumber number = -1;
  Hash hash;
  TimeMs time_ms = 0;
  bool exists() const { return number >= 0; }
};

// Summarises a set of blocks for a message.
struct BlockTally {
  std::uint64_t count = 0;
  BlockNumber first = INT64_MAX;
  BlockNumber last = 0;

  void add(BlockNumber block) { *this = {count + 1, std::min(first, block), std::max(last, block)}; }
};

struct Cursor {
  std::optional<LedgerInfo> ledger;  // Only its identity is stored. It is not set before the first commit.
  BlockMark last;                    // Every table is complete up to this block.
  BlockMark highest;                 // It is above `last` while a new table is backfilled.
  BlockNumber from_block = 0;
  std::uint64_t row_count = 0;
  std::string writer;  // a random id of the process that committed last

  // Moves to the block. Fails with wrong_genesis if the block contradicts the exported ones.
  Result<void> advance(const SourceBlock& block);
};

// Errors: newer_data, corrupt, and bad_config if the export was created with another `from_block`.
Result<Cursor> read_cursor(const State& state, BlockNumber from_block);
// The cursor must have a ledger.
void write_cursor(const Cursor& cursor, State& changes);

// Fails with wrong_genesis if the source has another ledger or another history. A source that merely lacks the exported
// blocks passes.
Result<void> check_same_chain(const Cursor& cursor, const LedgerInfo& ledger, Source& source);
// Fails with a temporary error if a node with this head lacks exported blocks.
Result<void> check_node_is_current(const Cursor& cursor, BlockNumber head);

// Describes a source whose head is HeadState::stale.
constexpr const char* kStaleSource =
    "the source cannot confirm that it has the latest block; check its connections, or use another node";

// Reads a block that the source is known to have.
Result<BlockMark> read_mark(Source& source, BlockNumber number);
// Passes each block of a range that the source is known to have to `visit`. If `visit` adds the blocks to a
// mapper, pass that mapper, so that each block is prepared.
Result<void> for_each_block(Source& source, BlockNumber first, BlockNumber last,
                            const std::function<Result<void>(const SourceBlock&)>& visit, const ReadExtras& extras = {},
                            Mapper* mapper = nullptr);

inline bool is_temporary(const Error& error) {
  return error.code == Code::unreachable || error.code == Code::timeout || error.code == Code::not_current;
}

}  // namespace hanse::exporter
