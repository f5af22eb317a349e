// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that a file's amounts are in one currency, and that they explain its balances.
#pragma once

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/values/amount.hpp"

namespace hanse::reconcile {

// A currency is a list of the codes that it can stand for, as currencies_in_amount() returns it.
class CurrencyCheck {
 public:
  explicit CurrencyCheck(std::string expected) : expected_(std::move(expected)) {}

  bool is_expected(std::string_view currency) const;
  // Call this for the rows that are compared, in all files of the run.
  void add(std::string_view currency);
  void report(Caveats& caveats) const;

 private:
  std::string expected_;
  std::string latest_;
  std::string common_;    // the codes that fit all rows so far
  std::string conflict_;  // the first currency that fits none of them
};

// Add the rows of one file in their order, which may be oldest first or newest first.
class BalanceCheck {
 public:
  // `balance` is the value of the balance column, which is the balance after the movement.
  void add_movement(std::uint64_t row, const Amount& amount, const std::optional<Amount>& balance);
  void add_line(bool is_closing, const Amount& balance);

  // Returns why the opening and closing balances are wrong, or an empty string.
  std::string explain_lines() const;
  // Adds a doubt if the balance column is wrong, or if balances that the rules name are missing.
  void report(bool expects_column, bool expects_lines, Caveats& caveats) const;

 private:
  struct Order {
    std::optional<Amount> start;  // the balance at the top of the file that the latest row implies
    std::uint64_t wrong_count = 0;
    std::uint64_t first_wrong_row = 0;
  };

  std::array<Order, 2> orders_;
  Amount movements_;
  std::uint64_t movement_count_ = 0;
  std::array<Amount, 2> line_sums_;  // These two have the opening balances first.
  std::array<std::uint64_t, 2> line_counts_{};
};

}  // namespace hanse::reconcile
