// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a token's supply, or an account's tokens or coins, after any block. A node keeps the state of recent blocks
// only, so an older balance is derived: the balance at the node's newest block, less the transfers since. That is exact
// for coins, and for a token that reports every change with an event, as ERC-20 requires of transfers.
#pragma once

#include "apps/export/model/source.hpp"
#include "apps/reconcile/ledger.hpp"

namespace hanse::exporter {

struct BalanceSources {
  // Calls the node. It takes the parameters and returns the result, both as JSON text.
  std::function<Result<std::string>(std::string_view method, std::string_view params)> call;
  std::string group;  // empty for a Web3 port
  Source& blocks;     // of the same node
  // An export, if there is one. It supplies the transfers that the node has pruned.
  Sink* sink = nullptr;
  std::vector<TablePtr> exported_tables = {};
  reconcile::BlockRange exported_blocks = {};
};

// Returns the balance after `block`, which is zero for block -1 and before the token existed. Fails if the address is
// not an ERC-20 token now, if part of the account's balance may be encrypted, or if needed transfers are unknown.
Result<U256> read_balance(const BalanceSources& sources, const reconcile::BalanceQuery& query, BlockNumber block);

}  // namespace hanse::exporter
