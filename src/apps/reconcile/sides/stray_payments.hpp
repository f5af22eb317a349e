// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recognises payments in the parts of a file that are not reconciled: above the header, in the footer and on other
// sheets. Titles, account details and balances are not payments.
#pragma once

#include "apps/reconcile/sides/header.hpp"

namespace hanse::reconcile {

enum class PaymentLikeness : std::uint8_t { none, undated, dated };

class PaymentDetector {
 public:
  // The rules must outlive this object.
  PaymentDetector(const Header& header, const Rules& rules);

  PaymentLikeness check(const tabular::Row& row) const;
  // Returns true if two stray quotes appear to have joined several rows of a CSV file into this one.
  bool has_swallowed_rows(const tabular::Row& row, std::string_view separator) const;
  // Remembers which of the next row's cells this row labels as balances.
  void set_previous_row(const tabular::Row& row);

 private:
  const Rules& rules_;
  std::size_t column_count_;
  std::size_t amount_column_, debit_column_, date_column_;  // SIZE_MAX if the rules name none
  std::set<std::size_t> balance_columns_;
};

// Returns true if the sheet has payments, or is too long for a cover sheet. `header` is that of the reconciled sheet.
// Errors: those of tabular::open_reader() and tabular::Reader.
Result<bool> may_have_payments(const std::string& path, const tabular::ReadOptions& sheet, const Header& header,
                               const Rules& rules);

}  // namespace hanse::reconcile
