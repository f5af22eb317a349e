// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the class of every row, with counts and sums, and replays the lines in the order of the report.
#pragma once

#include <map>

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

  // Use exclude() and add_repeat() for the class `excluded`.
  void add(const Line& line);
  void add(RowClass row_class, Record record, std::string_view detail = {});
  // `reason` continues the word "excluded", and names a line of the bridge.
  void exclude(Record record, std::string_view reason);
  // Excludes a file row that has been counted already.
  void add_repeat(Record record, std::string_view detail);

  const ClassTotals& totals() const { return totals_; }
  const Tallies& total_of(RowClass row_class) const { return totals_[std::to_underlying(row_class)].sides; }
  const std::map<std::string, Tallies, std::less<>>& exclusions() const { return exclusions_; }
  const Tally& repeated() const { return repeated_; }
  // Adding these two to the amounts of the file's new rows gives the movement of the account's balance.
  const Amount& unbooked_correction() const { return corrections_[0]; }
  const Amount& sign_correction() const { return corrections_[1]; }
  // Returns the sum of the excluded file rows that were booked after the period.
  const Amount& excluded_after_period() const { return excluded_after_period_; }
  Result<void> for_each(const std::function<Result<void>(const Line&)>& visit);

 private:
  void store(const Line& line, bool is_repeat);

  bool keeps_only_differences_;
  ClassTotals totals_;
  std::map<std::string, Tallies, std::less<>> exclusions_;  // by reason
  Tally repeated_;
  std::array<Amount, 2> corrections_;
  Amount excluded_after_period_;
  Sorter lines_;
  std::string item_;
};

}  // namespace hanse::reconcile
