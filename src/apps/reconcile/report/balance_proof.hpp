// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proves the closing balances of a run whose rows all have their class, and writes the results into its summary.
#pragma once

#include "apps/reconcile/report/summary.hpp"

namespace hanse::reconcile {

struct BalanceProof {
  const Rules& rules;
  const History& history;
  const Results& results;
  Summary& summary;
  std::optional<Balances> chain;

  // Requires the rule [balance]. Errors: those of Ledger::balance().
  Result<void> read_chain_balances(Ledger& ledger);
  // Adds the bridge, and a doubt unless the file's rows explain its balances.
  void complete_bridge() const;
  // Adds a doubt unless the open and accepted rows explain the difference between the two closing balances.
  void compare_balances(const Period& period, const Amount& accepted_earlier) const;
};

}  // namespace hanse::reconcile
