// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the conditions of the rules to the rows of either side.
#pragma once

#include "apps/reconcile/rules.hpp"
#include "apps/reconcile/storage/record.hpp"

namespace hanse::reconcile {

// Receives each data row. `exclusion` is the column of the filter that excludes the row, or is empty.
using RecordVisitor = std::function<void(Record record, std::string_view exclusion)>;

struct FilterResult {
  std::string_view exclusion;
  bool is_negative = false;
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

// `cell_of` takes an index into filter_columns() and returns the row's cell.
FilterResult apply_filters(const std::vector<Condition>& conditions, const Rules& rules, const auto& cell_of) {
  FilterResult result;
  std::size_t column = 0;
  for (const Condition& condition : conditions) {
    bool is_true = false;
    for (const std::size_t end = column + condition.columns.size(); column < end; ++column) {
      if (is_true) continue;
      const tabular::Cell cell = cell_of(column);
      is_true = condition.test == Condition::Test::equals ? condition.values.contains(fold_text(cell.text))
                                                          : passes_test(condition, cell, rules);
    }
    if (condition.effect == Condition::Effect::make_negative) result.is_negative = is_true;
    else if (is_true == (condition.effect == Condition::Effect::exclude)) result.exclusion = condition.columns[0];
  }
  return result;
}

}  // namespace hanse::reconcile
