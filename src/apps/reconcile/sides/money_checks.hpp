// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that a file's amounts explain its balances.
#pragma once

#include "apps/reconcile/accounts/statement.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

// Checks the balances of a table. Add its rows in their order, which may be oldest first or newest first.
class BalanceCheck {
 public:
  // `balance` is the value of the balance column, which is the balance after the movement.
  void add_movement(std::uint64_t row, const Amount& amount, const std::optional<Amount>& balance);
  // `place` is negative for a row before the period, and positive for one after it.
  void add_time(std::int64_t local_ms, int place);
  // Returns how many lines of this kind came before.
  std::size_t add_line(bool is_closing, const Amount& balance, std::optional<std::int64_t> day);

  // Returns why the opening and closing balances are wrong, or an empty string.
  std::string explain_lines() const;
  // Returns the balance column's closing balance. Adds a doubt if the balances do not continue from row to row, or if
  // those that the rules name are missing. `is_alone` is true if no other balance is compared with these.
  std::optional<Amount> finish(const Rules& rules, bool is_alone, Caveats& caveats) const;

 private:
  struct Order {
    std::optional<Amount> start;  // the balance at the top of the file that the latest row implies
    std::uint64_t wrong_count = 0;
    std::uint64_t first_wrong_row = 0;
    std::uint64_t unproved_row = 0;  // the newest row, if it has no balance
    bool has_step = false;           // True if a time follows an earlier one in this order.
    bool crosses_bound = false;      // True if such a step enters or leaves the period.
  };
  struct Lines {
    std::size_t count = 0;
    Amount sum;
    DaySpan days;
  };

  std::optional<Amount> finish_column(const Rules& rules, bool is_alone, Caveats& caveats) const;

  std::array<Order, 2> orders_;                         // by FileOptions::Order
  std::optional<std::pair<std::int64_t, int>> latest_;  // the arguments of add_time()
  DaySpan days_outside_;                                // of the rows outside the period
  Amount movements_;
  std::uint64_t movement_count_ = 0;
  Lines openings_, closings_;
};

}  // namespace hanse::reconcile
