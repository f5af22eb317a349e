// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/money_checks.hpp"

namespace hanse::reconcile {

void BalanceCheck::add_movement(std::uint64_t row, const Amount& amount, const std::optional<Amount>& balance) {
  const Amount before = movements_;
  movements_ += amount;
  orders_[0].unproved_row = balance ? 0 : row;
  if (++movement_count_ == 1) orders_[1].unproved_row = orders_[0].unproved_row;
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

void BalanceCheck::add_time(std::int64_t local_ms, int place) {
  if (latest_ && local_ms != latest_->first) {
    Order& order = orders_[local_ms < latest_->first ? 1 : 0];
    order.has_step = true;
    order.crosses_bound |= place != latest_->second;
  }
  latest_ = {local_ms, place};
  if (place != 0) days_outside_.add(local_ms / kDayMs);
}

std::size_t BalanceCheck::add_line(bool is_closing, const Amount& balance, std::optional<std::int64_t> day) {
  Lines& lines = is_closing ? closings_ : openings_;
  lines.sum += balance;
  if (day) lines.days.add(*day);
  return lines.count++;
}

std::string BalanceCheck::explain_lines() const {
  const Amount computed = Amount(openings_.sum) += movements_;
  if (openings_.count != closings_.count || computed == closings_.sum) return {};
  return fmt::format("the opening balance {} plus the movements {} is {}", openings_.sum.to_text(),
                     movements_.to_text(), computed.to_text());
}

std::optional<Amount> BalanceCheck::finish_column(const Rules& rules, bool is_alone, Caveats& caveats) const {
  const auto& [oldest, newest] = orders_;
  if (!oldest.start || !newest.start) {
    if (movement_count_ > 0) caveats.doubts.emplace_back("no row has a balance. Correct [amount] balance.");
    return std::nullopt;
  }
  const std::array closings{Amount(*oldest.start) += movements_, *newest.start};
  // The dates come first. Without them, a file with a gap could pass for a complete one in the other order.
  std::size_t index = newest.has_step ? 1 : 0;
  if (rules.file.order) {
    index = std::to_underlying(*rules.file.order);
  } else if (oldest.has_step == newest.has_step) {
    index = newest.wrong_count < oldest.wrong_count ? 1 : 0;
    if (!is_alone && oldest.wrong_count == 0 && newest.wrong_count == 0 && closings[0] != closings[1])
      caveats.doubts.emplace_back(
          "the balances fit both orders of the rows. Set [file] order = oldest_first or newest_first.");
  }
  if (const Order& order = orders_[index]; order.wrong_count > 0)
    caveats.doubts.push_back(
        fmt::format("the balance in row {} does not follow from the row before it, so a row is missing or wrong. Rows "
                    "with this fault: {}.",
                    order.first_wrong_row, order.wrong_count));
  if (const std::uint64_t row = orders_[index].unproved_row; row > 0 && !is_alone)
    caveats.doubts.push_back(fmt::format(
        "the newest row, {}, has no balance. If it is pending, set [amount] unbooked_if = COLUMN = VALUE.", row));
  if (orders_[1 - index].crosses_bound) caveats.doubts.emplace_back(kMisdatedRow);
  return closings[index];
}

std::optional<Amount> BalanceCheck::finish(const Rules& rules, bool is_alone, Caveats& caveats) const {
  if (!rules.file.opening_labels.empty() && (openings_.count == 0 || openings_.count != closings_.count))
    caveats.doubts.push_back(fmt::format(
        "the file has {} opening and {} closing balances, so it may be incomplete. Check it, and the labels in [file].",
        openings_.count, closings_.count));
  if ((!openings_.days.is_empty() && days_outside_.first < openings_.days.first) ||
      (!closings_.days.is_empty() && days_outside_.last > closings_.days.last))
    caveats.doubts.emplace_back(kMisdatedRow);
  if (rules.amount.balance_column.empty()) return std::nullopt;
  return finish_column(rules, is_alone || openings_.count > 0, caveats);
}

}  // namespace hanse::reconcile
