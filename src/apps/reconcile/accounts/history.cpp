// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/accounts/history.hpp"

#include <span>

#include "apps/reconcile/values/digest.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kDoubtCountMax = 10;

void complete_statement(Statement& statement) {
  auto &opening = statement.opening, &closing = statement.closing;
  if (closing && !opening) opening = *closing - statement.movement;
  if (opening && !closing) closing = Amount(*opening) += statement.movement;
  const std::string facts =
      fmt::format("{} {} {} {} {}", statement.number.value_or(-1), statement.page, statement.days.first,
                  statement.days.last, opening.value_or(Amount()).to_text());
  statement.digest = stable_hash(facts, statement.digest);
}

// The days of a table are only those of its rows, so the order of the runs is better evidence.
auto position_of(const Statement& statement) {
  const bool is_first = statement.is_carried && !statement.has_stated_days;
  return std::tuple(!is_first, statement.days.last, !statement.is_interim, statement.number, statement.page);
}

// Returns true if days and numbers do not tell which of two neighbours comes first.
bool is_unordered(const Statement& first, const Statement& second) {
  return !first.is_carried && !second.is_carried && position_of(first) == position_of(second);
}

// Reorders the statements so that each opens with the balance of the one before, if that is possible. This is a path
// that uses each edge of a graph once, so Hierholzer's algorithm finds it. A closed path starts at `start`; without
// one, any of its balances may be the last.
void order_by_balances(std::span<Statement> group, std::optional<Amount> start) {
  std::multimap<Amount, std::pair<Amount, const Statement*>> unused;
  std::map<Amount, int> excess;
  for (const Statement& statement : group) {
    if (!statement.opening || !statement.closing) return;
    unused.emplace(*statement.opening, std::pair(*statement.closing, &statement));
    ++excess[*statement.opening];
    --excess[*statement.closing];
  }
  for (const auto& [balance, count] : excess)
    if (count > 0) start = balance;
  std::vector<std::pair<Amount, const Statement*>> stack{{start.value_or(excess.begin()->first), nullptr}};
  std::vector<Statement> path;  // newest first
  while (!stack.empty()) {
    if (const auto next = unused.lower_bound(stack.back().first);
        next != unused.end() && next->first == stack.back().first) {
      stack.push_back(unused.extract(next).mapped());
      continue;
    }
    if (const Statement* statement = stack.back().second) {
      if (!path.empty() && path.back().opening != statement->closing) return;
      path.push_back(*statement);
    }
    stack.pop_back();
  }
  if (!unused.empty()) return;
  std::ranges::move(path, group.rbegin());
  if (!start && excess.size() > 1) group.back().is_closing_stated = false;
}

void order_statements(std::vector<Statement>& statements) {
  // Of two reports that accumulate over a day, the later one has more entries.
  std::ranges::stable_sort(statements, {},
                           [](const Statement& one) { return std::pair(position_of(one), one.entry_count); });
  for (auto first = statements.begin(), end = first; first != statements.end(); first = end) {
    for (++end; end != statements.end() && is_unordered(end[-1], *end);) ++end;
    auto start = end == statements.end() ? std::nullopt : end->opening;
    if (first != statements.begin()) start = first[-1].closing;
    if (end - first > 1) order_by_balances({first, end}, start);
  }
}

// A statement without days or entries fits wherever the account has its balance.
void remove_idle_statements(std::vector<Statement>& statements) {
  const auto is_idle = [](const Statement& statement) {
    return !statement.is_carried && statement.days.is_empty() && statement.entry_count == 0 && !statement.number;
  };
  std::set<std::optional<Amount>> balances;
  for (const Statement& statement : statements)
    if (!is_idle(statement))
      balances.insert({statement.is_carried ? statement.closing : statement.opening, statement.closing});
  std::erase_if(statements, [&](const Statement& one) {
    return is_idle(one) && (one.opening ? balances.contains(one.opening) : !balances.empty());
  });
}

// Numbers may also be constant, or start again.
bool skips_number(const Statement& previous, const Statement& next) {
  if (!previous.number || !next.number || previous.series != next.series) return false;
  if (*next.number == *previous.number) return next.page > std::max<std::int64_t>(previous.page + 1, 1);
  return *next.number > 1 && *next.number != *previous.number + 1;
}

class Tracer {
 public:
  explicit Tracer(const FileOptions& options) : options_(options) {}

  History history;

  void trace(std::vector<Statement> statements) {
    account_ = {.latest = statements.front()};
    const bool has_carried = account_.latest.is_carried;
    if (has_carried) account_.opening = account_.latest.closing;
    const bool has_carried_balance = account_.opening.has_value();
    history.may_repeat_earlier_runs |= !has_carried;
    remove_copies(statements);
    remove_idle_statements(statements);
    order_statements(statements);
    const auto is_older = [&](const Statement& one) {
      return has_carried && one.closing && !one.days.is_empty() && one.days.last < account_.latest.days.last;
    };
    history.has_earlier_statement |= has_carried && !statements.front().is_carried;
    history.has_earlier_statement |= std::ranges::any_of(statements, is_older);
    history.may_repeat_earlier_runs |= history.has_earlier_statement;
    const Statement* first = nullptr;
    for (std::size_t i = 0; i < statements.size(); ++i) {
      Statement& next = statements[i];
      if (i > 0) link(statements[i - 1], next);
      if (next.is_carried) continue;
      // Of overlapping statements, a later one may reach further back.
      if (first == nullptr || (next.opening != statements[i - 1].closing && next.days.first < first->days.first))
        first = &next;
    }
    if (first != nullptr && !has_carried_balance) account_.opening = first->opening;
    account_.latest = statements.back();
    const bool is_anchored = has_carried_balance || (first != nullptr && first->is_opening_stated);
    if (account_.statement_count == 0) add_note(fmt::format("This run has no statement of {}.", account_.name()));
    else history.is_checked &= is_anchored && account_.latest.has_final_balance();
    history.accounts.push_back(account_);
  }

 private:
  void add_note(std::string text) {
    if (history.caveats.notes.size() < kDoubtCountMax) history.caveats.notes.push_back(std::move(text));
  }

  static void add_doubt(std::vector<std::string>& doubts, const std::string& text) {
    if (doubts.size() < kDoubtCountMax) doubts.push_back(printable(text));
  }

  void remove_copies(std::vector<Statement>& statements) {
    std::set<std::pair<std::uint64_t, std::uint32_t>> in_sources;
    std::map<std::uint64_t, bool> is_carried;  // by digest
    std::vector<Statement> distinct;
    for (Statement& statement : statements) {
      if (!statement.is_carried) {
        ++account_.statement_count;
        account_.days.extend(statement.days);
        if (!in_sources.emplace(statement.digest, statement.source).second && statement.entry_count > 0)
          add_doubt(history.caveats.doubts,
                    statement.name + " occurs twice in one file, and both copies are counted. Remove one.");
      }
      const std::uint64_t entry_count = statement.entry_count;
      const bool is_identified = statement.has_stated_days || statement.closing;
      const auto [original, is_new] = is_carried.emplace(statement.digest, statement.is_carried);
      if (is_new) distinct.push_back(std::move(statement));
      if (is_new || entry_count == 0) continue;
      mark_overlap(original->second);
      history.has_earlier_statement |= original->second && is_identified;
    }
    statements = std::move(distinct);
  }

  void mark_overlap(bool is_with_earlier_run) {
    history.may_repeat_earlier_runs |= is_with_earlier_run;
    history.may_overlap |= !is_with_earlier_run || account_.statement_count > 1;
  }

  // Also continues the balance through a statement that has none.
  void link(const Statement& previous, Statement& next) {
    const bool share_days = previous.days.is_empty() || next.days.is_empty() || next.days.first <= previous.days.last;
    const std::string pair = fmt::format("{}{} and {}{}", previous.name, previous.is_carried ? " (earlier run)" : "",
                                         next.name, next.account.empty() ? "" : " of " + account_.name());
    const bool is_next_page = next.page > std::max<std::int64_t>(previous.page, 1);
    bool follows = previous.has_stated_days && next.has_stated_days && !share_days;
    if (previous.closing && next.opening) {
      // An account that returns to one balance every day has equal balances in overlapping statements, too.
      const bool starts_again = next.days.first < previous.days.last && next.opening == previous.opening;
      follows = previous.closing == next.opening && !starts_again;
      if (previous.closing != next.opening) {
        add_doubt(
            share_days ? history.breaks : history.caveats.doubts,
            fmt::format("the balances of {} do not continue: the first closes with {}, and the second opens with {}. "
                        "Add what is missing, and give each statement once{}.",
                        pair, previous.closing->to_text(), next.opening->to_text(),
                        next.account.empty() ? ", or set [file] separate_accounts = true" : ""));
        if (!share_days) return;
      }
    } else if (previous.closing && (follows || is_next_page)) {
      next.opening = previous.closing;
      next.closing = Amount(*previous.closing) += next.movement;
    }
    if (!follows) mark_overlap(previous.is_carried || next.is_carried);
    if (next.opening && previous.closing == next.opening && !next.has_stated_days &&
        next.earliest_place < previous.latest_place)
      add_doubt(history.caveats.doubts, std::string(kMisdatedRow));
    if (previous.booking_days.last >= next.booking_days.first && !is_next_page) {
      history.meets_earlier_run |= previous.is_carried;
      history.may_overlap |= !previous.is_carried && previous.source != next.source;
    }
    const bool skips_days = follows && next.lists_every_day && !share_days && next.days.first > previous.days.last + 1;
    if (options_.checks_numbers && (skips_days || ((follows || !next.opening) && skips_number(previous, next))))
      add_doubt(
          history.caveats.doubts,
          fmt::format("the {} of {} are not consecutive. Add the missing statement, or set [file] check_numbers = "
                      "false if the bank skips some.",
                      skips_days ? "periods" : "numbers", pair));
  }

  const FileOptions& options_;
  Account account_;
};

}  // namespace

std::string Account::name() const {
  if (latest.account.empty()) return "the file's account";
  return printable(fmt::format("account {} ({})", excerpt(latest.account), excerpt(latest.currency)));
}

History trace_accounts(std::vector<Statement> statements, const FileOptions& options) {
  Tracer tracer(options);
  History& history = tracer.history;
  std::map<std::tuple<std::string, std::string, std::size_t>, std::vector<Statement>> accounts;
  std::int64_t open_pages = 0;
  for (Statement& statement : statements) {
    if (statement.is_carried && options.has_separate_accounts) continue;
    if (!statement.is_carried) complete_statement(statement);
    open_pages += statement.open_pages;
    auto& account =
        accounts[{statement.account, statement.currency, options.has_separate_accounts ? accounts.size() : 0}];
    account.push_back(std::move(statement));
  }
  for (auto& [key, account] : accounts) tracer.trace(std::move(account));
  history.may_overlap |= options.has_separate_accounts;
  if (open_pages != 0)
    history.caveats.doubts.emplace_back("a page of a statement is missing. Give all its pages in one run.");
  if (!history.is_checked)
    history.caveats.notes.emplace_back(
        "Completeness was not checked, because the entries are not enclosed by an opening and a closing balance.");
  return std::move(history);
}

}  // namespace hanse::reconcile
