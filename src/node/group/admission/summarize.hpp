// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the pool is told of a transaction: the little that scheduling knows, with what the ledger says of its sender.
#pragma once

#include "protocol/scheduling.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

// One for each. `now_ms` is the wall clock, by which a freeze ends on an idle chain.
// Errors: io, corrupt (this node's disk, never a transaction's fault).
Result<std::vector<TxSummary>> summarize(std::span<const Transaction* const> transactions,
                                         const ledger::LedgerView& view, TimeMs now_ms);

}  // namespace hanse::node
