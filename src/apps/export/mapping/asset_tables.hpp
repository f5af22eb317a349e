// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows that need more than a block's content: coin movements, the names of tokens, and nonstandard transfers. They
// depend on what the source can supply, so each function also records how a stored block may differ.
#pragma once

#include "apps/export/mapping/fixed_tables.hpp"
#include "apps/export/mapping/stored_state.hpp"
#include "apps/export/model/mapper.hpp"

namespace hanse::exporter::mapping {

class AssetTables {
 public:
  AssetTables(Suite suite, TablePtr token_transfers, TokenRows token_rows);

  std::vector<TablePtr> tables(FixedTableSet wanted) const;

  // Adds the block's rows to coin_transfers, or else one row to coin_gaps.
  void add_coins(const SourceBlock& block, Batch& batch, Tolerance& tolerance) const;
  // Adds a row for each token that is new or whose values have changed, and records it in `changes`.
  void add_new_tokens(const SourceBlock& block, Batch& batch, State& changes);
  // Adds the rows of the tokens that were stored with this block.
  void replay_tokens(const SourceBlock& block, Batch& batch, Tolerance& tolerance) const;
  // `first_log` is the index of the transaction's first log within the block.
  void add_nonstandard_transfers(const GroupBlock& block, const TransactionContext& tx, std::int64_t first_log,
                                 Batch& batch, Tolerance& tolerance) const;

 private:
  void write_token(const SourceBlock& block, const TokenInfo& token, Batch& batch) const;
  void write_transfer(const LogContext& log, const NonstandardTransfer& transfer, Batch& batch) const;

  TokenEvents events_;
  TablePtr token_transfers_;
  TablePtr coin_transfers_;
  TablePtr coin_gaps_;
  TablePtr tokens_;
  TokenRows token_rows_;
  std::set<BlockNumber> blocks_with_tokens_;  // the blocks that `token_rows_` started with
};

}  // namespace hanse::exporter::mapping
