// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "protocol/types.hpp"

namespace hanse::ledger {

// How much past state a ledger keeps: that of the last `blocks` blocks, and at least that of the last `seconds` of
// block time. If `blocks` is 0, it keeps none.
struct HistoryLimit {
  HistoryLimit(BlockNumber blocks = 0, std::int64_t seconds = 0) : blocks(blocks), seconds(seconds) {}

  BlockNumber blocks;
  std::int64_t seconds;
};

}  // namespace hanse::ledger
