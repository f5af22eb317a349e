// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the conditions of the rules to the rows of either side.
#pragma once

#include "apps/reconcile/rules.hpp"
#include "apps/reconcile/storage/record.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

// Receives each data row. `exclusion` is empty, or is the reason for Results::exclude().
using RecordVisitor = std::function<void(Record record, std::string_view exclusion)>;

// Excluded rows move the balance too, so their repeats must also be found. A row that was excluded before has not been
// compared, though, and one that is not booked moves nothing.
inline bool can_repeat(Record record, std::string_view exclusion) {
  return exclusion.empty() || !record.has(kUnbooked);
}
inline std::uint64_t repeat_key(Record record, std::string_view exclusion) {
  return exclusion.empty() ? record.fingerprint() : ~record.fingerprint();
}

// What is known about the value by which a condition selects a row.
enum class Evidence : std::uint8_t {
  none,   // The cell is empty or an error.
  read,   // The cell has a value that the rules do not list.
  named,  // The rules list the value, or it is a number or a day outside a range.
};

struct FilterResult {
  std::string_view exclusion;
  Evidence evidence = Evidence::none;  // of the best reason to exclude the row
  std::size_t column = 0;              // of that reason, as an index into filter_columns()
  bool is_negative = false;
  bool is_unbooked = false;
  Evidence sign_evidence = Evidence::named;
};

// Returns the columns of all conditions, in order.
inline std::vector<std::string> filter_columns(const std::vector<Condition>& conditions) {
  std::vector<std::string> columns;
  for (const Condition& condition : conditions)
    columns.insert(columns.end(), condition.columns.begin(), condition.columns.end());
  return columns;
}

// Applies a range or a pattern. A value that cannot be compared gives the result that keeps the row.
bool passes_test(const Condition& condition, const tabular::Cell& cell, const Rules& rules);

// Returns true for a workbook's error cell, and for an error or a formula that a spreadsheet has saved as text.
bool is_error_cell(const tabular::Cell& cell);

// `cell_of` takes an index into filter_columns() and returns the row's cell.
FilterResult apply_filters(const std::vector<Condition>& conditions, const Rules& rules, const auto& cell_of) {
  FilterResult result;
  std::size_t column = 0;
  std::vector<std::string_view> listed_columns;  // whose values [file.others] lists
  for (const Condition& condition : conditions) {
    const bool is_list = condition.test == Condition::Test::equals;
    bool is_true = false, has_value = false, has_error = false;
    for (const std::size_t end = column + condition.columns.size(); column < end; ++column) {
      if (is_true) continue;
      const tabular::Cell cell = cell_of(column);
      const std::string folded = is_list ? fold_text(cell.text) : "";
      is_true = is_list ? condition.values.contains(folded) : passes_test(condition, cell, rules);
      has_value |= !(is_list ? std::string_view(folded) : trimmed(cell.text)).empty();
      has_error = is_error_cell(cell) || (has_error && !is_true);
    }
    Evidence evidence = has_value && !has_error ? Evidence::read : Evidence::none;
    if (is_true && (is_list || (condition.pattern && !has_error))) evidence = Evidence::named;
    const bool is_range = !is_list && !condition.pattern;
    if (condition.effect <= Condition::Effect::exclude && evidence == Evidence::read &&
        (is_range || std::ranges::count(listed_columns, condition.columns[0]) > 0))
      evidence = Evidence::named;
    if (condition.effect == Condition::Effect::list_others) {
      if (is_true && evidence == Evidence::named) listed_columns.push_back(condition.columns[0]);
    } else if (condition.effect == Condition::Effect::make_negative) {
      result.is_negative = is_true;
      result.sign_evidence = evidence;
    } else if (condition.effect == Condition::Effect::mark_unbooked) {
      result.is_unbooked = is_true;
    } else if (is_true == (condition.effect == Condition::Effect::exclude) && evidence >= result.evidence) {
      result.exclusion = condition.exclusion;
      result.evidence = evidence;
      result.column = column - condition.columns.size();
    }
  }
  return result;
}

}  // namespace hanse::reconcile
