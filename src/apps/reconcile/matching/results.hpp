// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the class of every row, with counts and sums, and replays the lines in the order of the report.
#pragma once

#include "apps/reconcile/storage/record.hpp"
#include "apps/reconcile/storage/sorter.hpp"

namespace hanse::reconcile {

enum class RowClass : std::uint8_t {
  different,
  only_in_file,
  only_on_chain,
  duplicate,
  ambiguous,
  damaged,
  unreadable,
  wrong_total,
  within_tolerance,
  matched,
  accepted,
  already_reconciled,
  withdrawn,
  excluded,
  not_data,
};
constexpr std::array<std::string_view, 15> kClassNames{
    "different", "only_in_file",       "only_on_chain", "duplicate",        "ambiguous",
    "damaged",   "unreadable",         "wrong_total",   "within_tolerance", "matched",
    "accepted",  "already_reconciled", "withdrawn",     "excluded",         "not_data"};

constexpr std::string_view name_of(RowClass row_class) { return kClassNames[std::to_underlying(row_class)]; }
constexpr bool is_difference(RowClass row_class) { return row_class <= RowClass::wrong_total; }
constexpr bool carries_over(RowClass row_class) { return row_class < RowClass::wrong_total; }

struct Tally {
  std::uint64_t rows = 0;
  Amount sum;

  Tally& operator+=(const Tally& other) {
    rows += other.rows;
    sum += other.sum;
    return *this;
  }
  bool operator==(const Tally&) const = default;
};
using Tallies = std::array<Tally, 2>;  // by Side

struct ClassTotal {
  RowClass row_class = RowClass::different;
  std::uint64_t lines = 0;
  Tallies sides;
};
using ClassTotals = std::array<ClassTotal, kClassNames.size()>;

struct Line {
  RowClass row_class = RowClass::different;
  std::array<Record, 2> records;  // by Side; one may be empty
  std::string_view rule;
  std::string_view detail;
  std::string_view difference;
  std::uint64_t group = 0;
};

class Results {
 public:
  // With `keeps_only_differences`, other lines are counted but not stored.
  Results(std::size_t memory_bytes, bool keeps_only_differences);

  void add(const Line& line);
  void add(RowClass row_class, Record record, std::string_view detail = {});

  const ClassTotals& totals() const { return totals_; }
  Result<void> for_each(const std::function<Result<void>(const Line&)>& visit);

 private:
  bool keeps_only_differences_;
  ClassTotals totals_;
  Sorter lines_;
  std::string item_;
};

}  // namespace hanse::reconcile
