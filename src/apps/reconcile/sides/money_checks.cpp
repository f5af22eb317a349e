// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/money_checks.hpp"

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
  line_sums_[is_closing ? 1 : 0] += balance;
  ++line_counts_[is_closing ? 1 : 0];
}

std::string BalanceCheck::explain_lines() const {
  const Amount computed = Amount(line_sums_[0]) += movements_;
  if (line_counts_[0] != line_counts_[1] || computed == line_sums_[1]) return {};
  return fmt::format("the opening balance {} plus the movements {} is {}", line_sums_[0].to_text(),
                     movements_.to_text(), computed.to_text());
}

void BalanceCheck::report(bool expects_column, bool expects_lines, Caveats& caveats) const {
  const Order& order = *std::ranges::min_element(orders_, {}, &Order::wrong_count);
  if (order.wrong_count > 0)
    caveats.doubts.push_back(
        fmt::format("the balance in row {} does not follow from the row before it, so a row is missing or wrong. Rows "
                    "with this fault: {}.",
                    order.first_wrong_row, order.wrong_count));
  if (expects_column && movement_count_ > 0 && !order.start)
    caveats.doubts.emplace_back("no row has a balance. Correct [amount] balance.");
  if (expects_lines && (line_counts_[0] == 0 || line_counts_[0] != line_counts_[1]))
    caveats.doubts.push_back(fmt::format(
        "the file has {} opening and {} closing balances, so it may be incomplete. Check it, and the labels in [file].",
        line_counts_[0], line_counts_[1]));
}

}  // namespace hanse::reconcile
