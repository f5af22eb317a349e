// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/accounts/coverage.hpp"

#include "apps/reconcile/sides/header.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

// A filter that names none of the accounts excludes everything.
void check_named_accounts(const History& history, const Rules& rules, Caveats& caveats) {
  for (const Condition& condition : rules.file_conditions) {
    if (condition.effect != Condition::Effect::require || condition.values.empty() || condition.columns.size() > 1 ||
        column_key(condition.columns[0]) != "account")
      continue;
    const auto may_be_named = [&](const Account& account) {
      return account.latest.account.empty() || condition.values.contains(fold_text(account.latest.account));
    };
    if (history.accounts.empty() || std::ranges::any_of(history.accounts, may_be_named)) continue;
    caveats.doubts.push_back(fmt::format("no statement is of an account that [file.only] names. The first is of {}.",
                                         history.accounts.front().name()));
  }
}

}  // namespace

// Many banks send no statement for a day without entries, so statements may cover only a part of the period.
Caveats check_coverage(const History& history, const Rules& rules, const Period& period, bool has_rows_in_period) {
  Caveats caveats;
  const bool takes_late_rows = has_rows_in_period && (!rules.state_path.empty() || rules.time.includes_outside_period);
  for (const Account& account : history.accounts) {
    if (!account.latest.has_stated_days || account.days.is_empty() || !caveats.doubts.empty()) continue;
    const auto [first_ms, last_ms] = account.days.in_zone(rules.zone);
    const std::int64_t from_ms = period.from_ms.value_or(INT64_MIN), to_ms = period.to_ms.value_or(INT64_MAX);
    const std::string subject =
        history.accounts.size() > 1 ? "statements of " + account.name() : std::string("statements");
    if ((last_ms < from_ms || first_ms >= to_ms) && !takes_late_rows)
      caveats.doubts.push_back(fmt::format("the {} cover {}, which is outside the period. Check --from and --to.",
                                           subject, account.days.to_text()));
    else if (caveats.notes.empty() &&
             (first_ms > period.from_ms.value_or(first_ms) || last_ms + 1 < period.to_ms.value_or(last_ms)))
      caveats.notes.push_back(fmt::format("The {} cover only {}, so the bank's entries on other days are unknown.",
                                          subject, account.days.to_text()));
  }
  check_named_accounts(history, rules, caveats);
  return caveats;
}

bool backs_chain(const Statement& statement, const Rules& rules) {
  const std::string& currency = rules.amount.currency;
  return rules.balance && (currency.empty() || statement.currency.empty() || statement.currency == currency) &&
         (rules.balance->file_accounts.empty() || rules.balance->file_accounts.contains(fold_text(statement.account)));
}

bool has_current_balance(const Account& account, const TimeZone& zone, const Period& period) {
  const Statement& latest = account.latest;
  return account.statement_count > 0 &&
         (!latest.has_stated_days || latest.days.in_zone(zone).last_ms >= period.from_ms.value_or(INT64_MIN));
}

}  // namespace hanse::reconcile
