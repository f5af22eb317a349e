// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tables that need no ABI. Their columns and the rules for their rows must never change.
#pragma once

#include <bitset>

#include "apps/export/mapping/decoder.hpp"
#include "apps/export/mapping/options.hpp"
#include "apps/export/mapping/row_writer.hpp"
#include "apps/export/model/source.hpp"

namespace hanse::exporter::mapping {

// Indexes into kFixedTableNames.
enum FixedTable : std::uint8_t {
  kBlocks,
  kTransactions,
  kReceipts,
  kLogs,
  kTokenTransfers,
  kContracts,
  kProxyUpgrades,
  kUndecodedLogs,
  kUndecodedCalls,
  kCoinTransfers,  // AssetTables writes this and the following ones.
  kTokens,
  kNonstandardTransfers,
};
using FixedTableSet = std::bitset<kFixedTableNames.size()>;

// Requires a valid signature, without the word `event`.
Decoder standard_event(std::string_view signature, Suite suite);

// Returns the block's time, clamped to the range of a timestamp column.
TimeMs block_time_of(const SourceBlock& block);

class FixedTables {
 public:
  explicit FixedTables(Suite suite);

  // Requires an index below kCoinTransfers.
  const TablePtr& table(std::size_t index) const { return tables_[index]; }

  void add_block(const SourceBlock& block, Batch& batch) const;
  // These add the rows of the wanted tables that depend on no contract's configuration.
  void add_transaction(const TransactionContext& tx, FixedTableSet wanted, Batch& batch) const;
  void add_log(const LogContext& log, FixedTableSet wanted, Batch& batch);

  void add_child(const LogContext& log, const Address& child, Batch& batch) const;
  void add_undecoded(const LogContext& log, const Table& typed, Outcome reason, Batch& batch) const;
  void add_undecoded(const TransactionContext& tx, const Table& typed, Outcome reason, Batch& batch) const;

 private:
  void add_token_transfers(const LogContext& log, Batch& batch);
  void add_proxy_upgrade(const LogContext& log, Batch& batch);

  std::vector<TablePtr> tables_;
  Decoder erc20_;
  Decoder erc721_;
  Decoder erc1155_single_;
  Decoder erc1155_batch_;
  std::vector<std::pair<std::string_view, Decoder>> proxy_events_;  // with the value of the column `kind`
};

}  // namespace hanse::exporter::mapping
