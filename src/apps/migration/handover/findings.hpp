// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The individual checks of check.hpp. `config` is that of the new group.
#pragma once

#include "apps/migration/handover/finding.hpp"
#include "apps/migration/handover/node_reader.hpp"
#include "apps/migration/replay/migration.hpp"

namespace hanse::handover {

// Compares the old chain's rules and use with the new group's. It is a pure function.
Findings find_rule_differences(const replay::ChainConfig& chain, const replay::MigrationStatus& status,
                               const GroupConfig& config);

// Returns true if the genesis file alone names the validators after the last block. No hash covers its configuration,
// so anyone who could change the file could otherwise sign for a chain in which they never sealed a block.
bool replaces_validators_next(const replay::ChainConfig& chain, const replay::MigrationStatus& status);

// Finds accounts at the addresses that the new group reserves. It reads only those addresses.
Result<Findings> find_collisions(const ledger::LedgerView& view, replay::Fork old_fork, const GroupConfig& config);

// Scans the code and balances of all accounts.
Result<Findings> find_code_differences(const ledger::LedgerView& view, replay::Fork old_fork,
                                       const OnProgress& on_progress, std::size_t size_limit = kCodeSizeMax);

// `modules` is the old node's response to rpc_modules. No other method is called, because a call may have an effect.
Findings find_missing_methods(const Result<std::string>& modules);

struct RepeatedCalls {
  std::uint64_t count = 0;
  Findings findings;
};
// Runs recent transactions as calls after the last imported block, on the old node and on Hanse's executor. A call that
// the old node cannot answer is reported as unchecked, and is not counted.
Result<RepeatedCalls> repeat_calls(const replay::Migration& migration, const GroupConfig& config, NodeReader& old_node,
                                   const OnProgress& on_progress);

}  // namespace hanse::handover
