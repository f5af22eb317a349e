// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/money_checks.hpp"

#include <numeric>
#include <ranges>

#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

std::string common_codes(std::string_view first, std::string_view second) {
  std::string common;
  for (const auto code : std::views::split(first, ' '))
    for (const auto other : std::views::split(second, ' '))
      if (std::ranges::equal(code, other)) common.append(common.empty() ? "" : " ").append(code.begin(), code.end());
  return common;
}

Amount sum_of(const std::vector<Amount>& amounts) {
  return std::accumulate(amounts.begin(), amounts.end(), Amount(),
                         [](Amount sum, const Amount& one) { return sum += one; });
}

}  // namespace

bool CurrencyCheck::is_expected(std::string_view currency) const {
  return expected_.empty() || currency.empty() || currency == expected_ || !common_codes(currency, expected_).empty();
}

void CurrencyCheck::add(std::string_view currency) {
  if (currency.empty() || currency == latest_ || !conflict_.empty()) return;
  latest_ = currency;
  const std::string common = common_.empty() ? latest_ : common_codes(common_, currency);
  if (common.empty()) conflict_ = currency;
  else common_ = common;
}

void CurrencyCheck::report(Caveats& caveats) const {
  if (!expected_.empty() || common_.empty()) return;
  const auto name = [](const std::string& codes) {
    return (codes.contains(' ') ? "one of " : "") + printable(excerpt(codes));
  };
  if (conflict_.empty())
    caveats.notes.push_back(fmt::format(
        "The amounts are in {}. Set [amount] currency to the token's currency to check that.", name(common_)));
  else
    caveats.doubts.push_back(fmt::format(
        "the file's amounts are in several currencies: {}, and {}. Set [amount] currency, and filter the other rows.",
        name(common_), name(conflict_)));
}

void BalanceCheck::add_movement(std::uint64_t row, const Amount& amount, const std::optional<Amount>& balance) {
  const Amount before = movements_;
  movements_ += amount;
  ++movement_count_;
  if (!balance) return;
  const std::array<Amount, 2> starts{*balance - movements_, Amount(*balance) += before};
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    Order& order = orders_[i];
    if (order.start && *order.start != starts[i]) {
      if (order.wrong_count == 0) order.first_wrong_row = row;
      ++order.wrong_count;
    }
    order.start = starts[i];
  }
}

void BalanceCheck::add_line(bool is_closing, const Amount& balance) {
  (is_closing ? closings_ : openings_).push_back(balance);
}

void BalanceCheck::add_day(std::int64_t day) {
  if (latest_day_ && day != *latest_day_) orders_[day < *latest_day_ ? 1 : 0].has_step = true;
  latest_day_ = day;
}

// Without the dates, a file with a gap could pass for a complete one in the other order.
bool BalanceCheck::is_possible(bool is_newest_first) const {
  return orders_[is_newest_first ? 1 : 0].has_step || !orders_[is_newest_first ? 0 : 1].has_step;
}

std::string BalanceCheck::explain_lines() const {
  const Amount computed = sum_of(openings_) += movements_;
  if (openings_.size() != closings_.size() || computed == sum_of(closings_)) return {};
  return fmt::format("the opening balance {} plus the movements {} is {}", sum_of(openings_).to_text(),
                     movements_.to_text(), computed.to_text());
}

void BalanceCheck::finish_column(Statement& statement, Caveats& caveats) const {
  const bool is_newest_first =
      !is_possible(false) || (is_possible(true) && orders_[1].wrong_count < orders_[0].wrong_count);
  const Order& order = orders_[is_newest_first ? 1 : 0];
  if (!order.start) {
    if (movement_count_ > 0) caveats.doubts.emplace_back("no row has a balance. Correct [amount] balance.");
    return;
  }
  if (order.wrong_count > 0)
    caveats.doubts.push_back(
        fmt::format("the balance in row {} does not follow from the row before it, so a row is missing or wrong. Rows "
                    "with this fault: {}.",
                    order.first_wrong_row, order.wrong_count));
  statement.closing = is_newest_first ? *order.start : Amount(*order.start) += movements_;
  statement.is_closing_stated = true;
}

void BalanceCheck::finish_lines(bool are_separate, Statement& statement, Caveats& caveats) const {
  if (openings_.empty() || openings_.size() != closings_.size()) {
    caveats.doubts.push_back(fmt::format(
        "the file has {} opening and {} closing balances, so it may be incomplete. Check it, and the labels in [file].",
        openings_.size(), closings_.size()));
    return;
  }
  statement.is_opening_stated = true;
  statement.is_closing_stated = true;
  for (const bool is_newest_first : {false, true}) {
    const auto &before = is_newest_first ? openings_ : closings_, &after = is_newest_first ? closings_ : openings_;
    if (are_separate || !is_possible(is_newest_first) || !std::equal(after.begin() + 1, after.end(), before.begin()))
      continue;
    statement.opening = is_newest_first ? openings_.back() : openings_.front();
    statement.closing = is_newest_first ? closings_.front() : closings_.back();
    return;
  }
  statement.opening = sum_of(openings_);
  statement.closing = sum_of(closings_);
  if (!are_separate)
    caveats.doubts.emplace_back(
        "an opening balance differs from the closing balance before it, so a part of the file is missing. Get a "
        "complete file, or set [file] separate_accounts = true.");
}

void BalanceCheck::finish(const Rules& rules, Statement& statement, Caveats& caveats) const {
  if (!rules.amount.balance_column.empty()) finish_column(statement, caveats);
  if (!rules.file.opening_labels.empty()) finish_lines(rules.file.has_separate_accounts, statement, caveats);
}

}  // namespace hanse::reconcile
