// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/balance_proof.hpp"

#include "apps/reconcile/accounts/coverage.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

// Converts between the sign of the balances and that of the rows.
Amount oriented(const Rules& rules, const Amount& amount) {
  return rules.amount.sign == AmountRule::Sign::reverse ? -amount : amount;
}

// An account without a statement in this run does not move, so it needs no balance.
std::optional<Balances> sum_balances(const History& history) {
  Balances sum;
  for (const Account& account : history.accounts) {
    if (account.statement_count > 0 && (!account.opening || !account.latest.closing)) return std::nullopt;
    sum.opening += account.opening.value_or(Amount());
    sum.closing += account.latest.closing.value_or(Amount());
  }
  return sum;
}

}  // namespace

Result<void> BalanceProof::read_chain_balances(Ledger& ledger) {
  const auto read = [&](std::int64_t block) -> Result<Amount> {
    const auto units = ledger.balance(rules.balance.value_or(BalanceRule()).chain, block);
    if (!units) return fail(units.error(), "cannot apply [balance]: {}", units.error().text);
    const auto amount = Amount::parse(*units, rules.amount.number.decimals);
    if (!amount)
      return fail(Code::bad_encoding, "cannot apply [balance]: the ledger returned \"{}\"", printable(*units));
    return *amount;
  };
  const Amount opening = TRY(read(summary.blocks.first - 1));
  chain = {opening, TRY(read(summary.blocks.last))};
  return {};
}

void BalanceProof::complete_bridge() const {
  std::array balances{sum_balances(history), chain};
  for (auto& side : balances)
    if (side) side = {oriented(rules, side->opening), oriented(rules, side->closing)};
  Bridge bridge = build_bridge(results, summary.carried, balances);
  summary.bridge = std::move(bridge.lines);
  summary.accounts = history.accounts;
  summary.is_completeness_checked = history.is_checked;
  if (std::ranges::count_if(history.accounts, std::mem_fn(&Account::statement_count)) > 1)
    summary.notes.emplace_back(
        "The statements are of several accounts. A payment into the wrong one matches, unless a filter or a field "
        "names the column account.");
  const bool has_repeats = results.repeated().rows > 0 || results.total_of(RowClass::already_reconciled) != Tallies() ||
                           results.total_of(RowClass::withdrawn) != Tallies();
  const bool is_explained = balances[kFile] && bridge.unexplained == Amount();
  if (!is_explained || !has_repeats) summary.add({.doubts = history.breaks});
  const bool has_cause = !summary.doubts.has_passed() || results.total_of(RowClass::wrong_total) != Tallies();
  if (bridge.unexplained != Amount() && !has_cause)
    summary.add({.doubts = {fmt::format(
                     "the rows leave {} of the closing balance unexplained. Give each statement once; if the bank has "
                     "corrected an earlier one, repeat its period with --rewind.",
                     bridge.unexplained.to_text())}});
}

void BalanceProof::compare_balances(const Period& period, const Amount& accepted_earlier) const {
  const BalanceRule rule = rules.balance.value_or(BalanceRule());
  const Amount later = oriented(rules, results.excluded_after_period());
  BalanceComparison balance{.file = -later, .chain = chain.value_or(Balances()).closing, .offset = rule.offset};
  std::set<std::string> missing = rule.file_accounts;
  std::set<std::string> currencies, names;
  std::string stale;
  bool is_stated = true;
  for (const Account& account : history.accounts) {
    const std::string name = fold_text(account.latest.account);
    if (!backs_chain(account.latest, rules)) continue;
    missing.erase(name);
    currencies.insert(account.latest.currency);
    is_stated &= account.latest.has_final_balance() && (name.empty() || names.insert(name).second);
    if (rule.checks_dates && !has_current_balance(account, rules.zone, period)) stale = account.name();
    balance.file += account.latest.closing.value_or(Amount());
  }
  if (!is_stated || !missing.empty() || currencies.size() != 1) {
    summary.add(
        {.doubts = {
             "[balance] needs one final closing balance for each of its accounts, all in one currency. Check "
             "file_accounts and [amount] currency; for a table, set [amount] balance or [file] closing_labels."}});
    return;
  }
  if (!stale.empty())
    summary.add(
        {.doubts = {fmt::format(
             "the balance of {} is older than the period. Add its statement. Otherwise, in [balance], list only the "
             "current accounts in file_accounts, or set check_dates = false if the bank sends no empty statements.",
             stale)}});
  Amount open_items = accepted_earlier;
  for (const auto& [row_class, lines, sides] : results.totals())
    if (is_difference(row_class) || row_class == RowClass::accepted) open_items += sides[kFile].sum - sides[kChain].sum;
  balance.open_items = oriented(rules, open_items);
  summary.balance = balance;
  if (balance.unexplained() != Amount() && accepted_earlier != Amount())
    summary.notes.push_back(fmt::format("The open rows include {} that earlier runs accepted.",
                                        oriented(rules, accepted_earlier).to_text()));
  if (balance.unexplained() == Amount()) return;
  // With differences, the likely cause is a wrong period or account, which an offset would hide.
  const std::string advice =
      summary.difference_count() > 0
          ? "Resolve the differences first."
          : fmt::format("Only if the chain need not back that amount, set [balance] offset = {}.",
                        (balance.unexplained() += rule.offset).to_text());
  summary.add({.doubts = {fmt::format(
                   "the file closes with {} and the chain with {}, and the open rows leave {} of the difference "
                   "unexplained. Check that the period is the statement's, the account in [balance], and what the "
                   "bridge excludes or tolerates. {}",
                   balance.file.to_text(), balance.chain.to_text(), balance.unexplained().to_text(), advice)}});
}

}  // namespace hanse::reconcile
