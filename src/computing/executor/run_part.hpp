// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs some transactions of a block, in order, on the parent's state as if the others were not there. The result is a
// plain value that depends on the arguments alone, so any thread or any process of the same build can compute it.
#pragma once

#include "computing/executor/block_budget.hpp"
#include "computing/executor/execute_block.hpp"
#include "storage/state/read_write_set.hpp"

namespace hanse::executor {

struct Part {
  std::vector<std::uint32_t> indices;  // of transactions in the proposal, rising
  bool begins_block = false;           // begin_block runs first; true for exactly one part of a block
  bool drops_last = false;             // the last transaction does not fit into the block: it runs and is undone
  bool is_whole = false;               // The partition is the whole block, so it applies the block's limits itself.
  bool operator==(const Part&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.indices), field(2, self.begins_block), field(3, self.drops_last), field(4, self.is_whole);
  }
};

struct PartResult {
  std::vector<std::uint32_t> indices;  // of the transactions that ran and were kept: a prefix of Part::indices
  std::vector<Receipt> receipts;       // one for each of `indices`, without its position in the block
  state::StateDiff diff;
  state::ReadWriteSet read_write_set;  // salted by the proposal hash, which no sender knows in advance
  bool operator==(const PartResult&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.indices), field(2, self.receipts), field(3, self.diff), field(4, self.read_write_set);
  }
};

// Executes one partition. `transactions` is indexed like the proposal, and entries outside the partition may be null.
// The run stops early if the partition alone exceeds the block's limits, if the optional `shared` budget (which it
// charges) is exceeded, or if `superseded` reports a result from elsewhere. Other threads can thus shorten the executed
// prefix, but cannot change its result. An Error is a local failure of this node.
Result<PartResult> run_part(const BlockContext& context, std::span<const Transaction* const> transactions,
                            const state::StateReader& parent, const Part& part, SharedBudget* shared = nullptr,
                            const std::atomic<bool>* superseded = nullptr);

// Decodes a result of `part` and checks its structure, not its correctness. Fails with bad_encoding or too_large.
Result<PartResult> decode_part_result(const Part& part, BytesView encoded);

// Reads the senders and receivers of `transactions` in one batch.
void read_ahead(state::Journal& journal, std::span<const Transaction* const> transactions);

}  // namespace hanse::executor
