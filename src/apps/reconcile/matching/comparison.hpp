// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the file's rows with the chain's rows under one match rule. The rows are a pair or a group.
#pragma once

#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

bool is_amount_tolerated(const MatchRule& rule, const Amount& file, const Amount& chain);

class Comparison {
 public:
  explicit Comparison(const MatchRule& rule) : rule_(rule) {}

  void clear();
  // Add the file's rows first. The functions below need a row of each side.
  void add(Record record);

  // Returns matched, within_tolerance or different.
  RowClass verdict() const;
  Amount difference() const { return sides_[kFile].sum - sides_[kChain].sum; }
  // Lists what differs, whether it is tolerated or not.
  std::string describe(const Rules& rules) const;

 private:
  struct SideSummary {
    Amount sum;
    std::int64_t latest_start_ms = INT64_MIN;
    std::int64_t earliest_end_ms = INT64_MAX;
  };

  // Returns the largest distance between a file row and a chain row, or 0 if the rule ignores time.
  std::int64_t time_gap_ms() const;

  const MatchRule& rule_;
  std::array<SideSummary, 2> sides_;
  std::string first_record_;
  std::map<std::size_t, std::string> other_values_;  // by field: the first value that differs from the first record's
};

}  // namespace hanse::reconcile
