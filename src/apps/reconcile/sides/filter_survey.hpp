// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the filters to the rows of one file, and checks the evidence: a row may leave the comparison only by a value
// that the rules list.
#pragma once

#include <span>

#include "apps/reconcile/sides/file_survey.hpp"

namespace hanse::reconcile {

class FilterSurvey {
 public:
  // `columns` has the position of each of filter_columns(). The arguments must outlive this object.
  FilterSurvey(const Rules& rules, const tabular::FileInfo& info, std::span<const std::size_t> columns);

  // Sets the exclusion and the marks of a row whose kind is known.
  void apply(const tabular::Row& row, SavedRow& saved);
  void report(std::uint64_t footer_start, Caveats& caveats) const;

 private:
  struct Finding {
    std::uint64_t first_row = 0;
    std::set<std::string> values;
  };

  FilterResult apply_to_entry(const tabular::Row& row, FilterResult own, SavedRow::Marks& marks) const;

  const Rules& rules_;
  const tabular::FileInfo& info_;
  std::span<const std::size_t> columns_;
  bool selects_status_ = false, selects_reversals_ = false, reads_booking_date_ = true;
  std::map<std::size_t, Finding> unlisted_;  // by index into columns_: the rows that are excluded without evidence
  std::uint64_t unsigned_row_ = 0;           // the first row whose sign column is empty or an error
  bool has_credit_marks_ = false;
};

}  // namespace hanse::reconcile
