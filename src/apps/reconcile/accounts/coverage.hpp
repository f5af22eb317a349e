// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that a run has statements for the accounts and the period that it is asked to reconcile.
#pragma once

#include "apps/reconcile/accounts/history.hpp"

namespace hanse::reconcile {

// `has_rows_in_period` is true if any dated row is not excluded by its date.
Caveats check_coverage(const History& history, const Rules& rules, const Period& period, bool has_rows_in_period);

// Returns true if the rule [balance] adds the statement's account.
bool backs_chain(const Statement& statement, const Rules& rules);

// Returns true unless the account's closing balance is known to be older than the period.
bool has_current_balance(const Account& account, const TimeZone& zone, const Period& period);

}  // namespace hanse::reconcile
