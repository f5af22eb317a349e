// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the block that was the latest at a given time.
#pragma once

#include <deque>

#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

// Returns the last block from `first` on whose time is not after `time_ms`, or `first` if there is none. A block whose
// header the ledger lacks counts as old. Errors: io, corrupt.
Result<BlockNumber> block_at_time(const LedgerView& view, BlockNumber first, TimeMs time_ms);

// Follows the start of a period that ends with the latest block. It keeps a few hundred samples, so that the writer
// reads no headers. The start that it gives can therefore be a little too early, but never too late.
class TrailingPeriod {
 public:
  // Samples the blocks from `first` on. Errors: as for block_at_time().
  static Result<TrailingPeriod> load(const LedgerView& view, BlockNumber first, TimeMs length_ms);

  void add(BlockNumber number, TimeMs time_ms);  // Call it for each new block.
  BlockNumber first_block() const { return samples_.front().number; }

 private:
  struct Sample {
    BlockNumber number;
    TimeMs time_ms;
  };

  TimeMs length_ms_ = 0;
  std::deque<Sample> samples_;  // Never empty.
};

}  // namespace hanse::ledger
