// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the filters to the rows of one file, and checks the evidence: a row with a number may leave the comparison
// only by a value that was really read.
#pragma once

#include <span>

#include "apps/reconcile/sides/file_survey.hpp"

namespace hanse::reconcile {

class FilterSurvey {
 public:
  // `columns` has the position of each of filter_columns(). The arguments must outlive this object.
  FilterSurvey(const Rules& rules, const tabular::FileInfo& info, std::span<const std::size_t> columns,
               std::size_t header_size);

  // Sets the exclusion and the marks of a row whose kind is known.
  void apply(const tabular::Row& row, SavedRow& saved);
  void report(std::uint64_t footer_start, Caveats& caveats) const;

 private:
  struct Finding {
    std::uint64_t row = 0;
    std::string column;
  };

  FilterResult apply_to_entry(const tabular::Row& row, FilterResult own, SavedRow::Marks& marks) const;
  void check_evidence(const tabular::Row& row, const FilterResult& result);
  void report_unseen_values(Caveats& caveats) const;

  const Rules& rules_;
  const tabular::FileInfo& info_;
  std::span<const std::size_t> columns_;
  bool selects_status_ = false, selects_reversals_ = false, reads_booking_date_ = true;
  std::set<std::size_t> usual_sizes_;        // the numbers of cells in the header and in the compared rows
  std::map<std::size_t, Finding> odd_rows_;  // the first excluded row with each other number of cells
  Finding unread_;                           // the first row that is excluded without evidence
  std::uint64_t unsigned_row_ = 0;           // the first row whose sign column is empty or an error
  bool has_credit_marks_ = false;
  bool has_excluded_rows_ = false;
  std::set<std::string> unseen_values_;  // of [file.only]
  bool has_seen_non_ascii_value_ = false;
};

}  // namespace hanse::reconcile
