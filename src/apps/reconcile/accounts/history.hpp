// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Puts each account's statements in order, and checks that each follows the one before it. The evidence is the same
// for every format: balances, days, numbers and pages, as far as both statements have them.
//
// Statements that follow each other share no entry, however alike their rows are. Only if they may overlap does a run
// look for repeated rows, and the bridge must then show that exactly those rows explain the balances. Balances that
// meet do not rule out an overlap on a day with entries in both statements, because these may add up to zero.
#pragma once

#include "apps/reconcile/accounts/statement.hpp"
#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

struct Account {
  std::uint64_t statement_count = 0;  // in this run
  DaySpan days;                       // of these statements
  std::optional<Amount> opening;      // The previous run's closing balance, if there is one.
  Statement latest;                   // It has the account's name, currency and closing balance.

  std::string name() const;
};

struct History {
  std::vector<Account> accounts;
  bool is_checked = true;                // True if stated balances enclose the entries of every account.
  bool may_overlap = false;              // True if the run's statements may share entries.
  bool may_repeat_earlier_runs = false;  // True if they may share entries with earlier runs.
  bool has_earlier_statement = false;    // True if a statement is known to be of an earlier run's time.
  bool meets_earlier_run = false;        // True if they share entries with it only if the periods overlap.
  std::vector<std::string> breaks;       // Doubts about balances, which only repeated rows can explain.
  Caveats caveats;
};

// `statements` starts with the carried ones.
History trace_accounts(std::vector<Statement> statements, const FileOptions& options);

}  // namespace hanse::reconcile
