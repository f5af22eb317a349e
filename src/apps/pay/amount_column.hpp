// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the amounts of a payment file, in the number format that their column as a whole shows.
#pragma once

#include "apps/pay/payment_file.hpp"
#include "apps/reconcile/values/format_survey.hpp"
#include "apps/tabular/reader.hpp"

namespace hanse::pay {

// All errors have the code bad_request.
class AmountColumn {
 public:
  AmountColumn(shell::Currency token, bool is_workbook) : token_(std::move(token)), is_workbook_(is_workbook) {}

  // Call it for each cell of the column, and then choose_separator().
  void survey(const tabular::Cell& cell, std::uint64_t line);
  // `given` is "point", "comma" or empty.
  Result<void> choose_separator(std::string_view given);
  // Returns a positive amount in base units.
  Result<U256> read(const tabular::Cell& cell) const;

  // `codes` is a list of alternatives, as reconcile::currencies_in_cell() returns it. An empty one is accepted.
  Result<void> check_currency(std::string_view codes) const;
  // Checks each word that is a currency's code or symbol.
  Result<void> check_currencies_in(std::string_view text) const;

 private:
  std::string without_symbol(std::string_view text) const;
  Result<reconcile::Amount> read_text(const std::string& text) const;

  shell::Currency token_;
  bool is_workbook_;
  reconcile::FormatSurvey survey_;
  reconcile::DecimalSeparator separator_ = reconcile::DecimalSeparator::point;
  bool is_separator_given_ = false;
};

}  // namespace hanse::pay
