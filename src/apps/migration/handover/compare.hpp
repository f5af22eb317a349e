// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares what a running old node and a running new node answer, after the switch.
#pragma once

#include "apps/migration/handover/differences.hpp"
#include "apps/migration/replay/migration.hpp"
#include "base/verdict.hpp"
#include "net/client/server_url.hpp"

namespace hanse::handover {

struct Comparison {
  std::uint64_t accounts = 0, slots = 0, blocks = 0, transactions = 0, logs = 0;
  Differences differences;
  Differences unanswered;  // The queries that a node could not answer. The comparison is incomplete if there are any.

  Verdict verdict() const;
};

// Compares each imported account and slot with the old node at the last block and with the new node at its genesis
// block. It then compares the two nodes' blocks, receipts and logs. A transaction after the last block is a difference
// too. Fails if a node is down, follows another chain or lacks the state.
Result<Comparison> compare_nodes(const replay::Migration& migration, const net::ServerUrl& old_url,
                                 const net::ServerUrl& new_url, const OnProgress& on_progress = {});

}  // namespace hanse::handover
