// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where a client's question about the state is answered: after one block, in the surroundings of that block.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

using ViewPtr = std::shared_ptr<const ledger::LedgerView>;  // shared with the ledger and with other readers

// Returns `unknown`, the error for a hash that the ledger lacks, unless the node joined by snapshot and cannot tell.
std::unexpected<Error> unknown_hash(const ledger::LedgerView& view, Error unknown);

Result<BlockNumber> resolve(const ledger::LedgerView& view, const port::BlockRef& block);  // not_found for a hash

// A row of a developer's chain: what he chose as PREVRANDAO of one block. It is part of the state, so that the block
// does the same when it runs again.
Result<std::optional<Hash>> chosen_prevrandao(const state::StateReader& state, const GroupConfig& config,
                                              BlockNumber block);
constexpr std::string_view kPrevrandaoTable = "prevrandao";  // number → 32 bytes
Bytes prevrandao_row(BlockNumber block);

class StatePoint {
 public:
  // Errors: not_found for a block that is not decided, not_supported where its state is no longer kept.
  static Result<std::unique_ptr<StatePoint>> at(const ViewPtr& view, const port::BlockRef& block);
  void move_to_time(TimeMs now_ms);  // Keeps the block, and never moves backwards.
  // The same state, in the block that comes after it.
  void move_to_next_block(TimeMs now_ms);
  // After move_to_next_block: applies the changes of that block, including those of begin_block.
  void apply(std::shared_ptr<const state::StateDiff> diff);
  // For running a decided block once more: its own context over the state of its parent. The same errors, and
  // bad_request for genesis.
  static Result<std::unique_ptr<StatePoint>> before(const ViewPtr& view, BlockNumber block);
  StatePoint(const StatePoint&) = delete;  // the context points into it

  BlockNumber number() const { return context_.head.number; }
  const state::StateReader& state() const { return *state_; }
  // Of the block after which this is the state.
  const Hash& state_header() const { return header_hash_; }
  BlockNumber state_number() const { return state_number_; }
  const executor::BlockContext& context() const { return context_; }
  // What ran here is worthless when a block's hash could not be read meanwhile.
  template <class T>
  Result<T> unless_unread(Result<T> outcome) const {
    return unread_ ? Result<T>(std::unexpected(*unread_)) : std::move(outcome);
  }

 private:
  StatePoint() = default;
  Result<void> read(const ViewPtr& view, BlockNumber parent);
  void read_prevrandao();

  std::shared_ptr<const GroupConfig> config_;
  std::shared_ptr<const state::StateReader> state_;  // the view, or one that shares it
  executor::BlockContext context_;
  Hash header_hash_;  // of the block whose state it is
  BlockNumber state_number_ = 0;
  std::optional<Error> unread_;
};

}  // namespace hanse::node
