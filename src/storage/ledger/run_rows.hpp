// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The database entries that a block's execution determines: transactions, receipts, state and previous values. Encoding
// them takes as long as writing them, so the executing thread encodes them and the single writer adds them to its
// batch.
#pragma once

#include <span>

#include "protocol/block.hpp"
#include "storage/kv/kv_store.hpp"
#include "storage/state/state.hpp"

namespace hanse::ledger {

// A borrowed view of an executed block.
struct BlockRun {
  BlockNumber number = 0;
  Suite suite = Suite::standard;
  std::span<const Transaction* const> transactions;  // of the payload, in order
  std::span<const std::uint32_t> run;                // The indices of the executed transactions, in order.
  std::span<const Receipt> receipts;                 // one for each of `run`
  const state::StateDiff& diff;
};

struct RunRows {
  kv::WriteBatch rows;
  kv::WriteBatch history;  // Used only if the ledger keeps state history.
  std::uint64_t failed_count = 0;
};

RunRows rows_of(const BlockRun& block);
void add_state(kv::WriteBatch& batch, const state::StateDiff& diff);

}  // namespace hanse::ledger
