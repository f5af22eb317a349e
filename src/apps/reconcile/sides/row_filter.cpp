// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/row_filter.hpp"

#include <re2/re2.h>

namespace hanse::reconcile {

bool is_error_cell(const tabular::Cell& cell) {
  const std::string_view text = cell.text;
  if (cell.type != tabular::CellType::text || text.empty()) return cell.type == tabular::CellType::error;
  if (text[0] == '=') return !text.starts_with("=\"");
  return text[0] == '#' && (std::string_view("!?#").contains(text.back()) || text.starts_with("#N"));
}

// Filters run before the column's format is known, so a value counts only if all its readings give the same result.
bool passes_test(const Condition& condition, const tabular::Cell& cell, const Rules& rules) {
  std::string buffer;
  const std::string_view text = clean_cell(cell.text, buffer);
  if (condition.pattern) return RE2::PartialMatch({text.data(), text.size()}, *condition.pattern);
  std::array<bool, 2> results{};
  const auto compare = [&](const auto& value, const auto& bound) {
    results[(condition.test == Condition::Test::at_least ? value >= bound : value <= bound) ? 1 : 0] = true;
  };
  const bool is_text = cell.type == tabular::CellType::text;
  if (condition.bound_day) {
    for (const DateFormat format : {DateFormat::dmy, DateFormat::mdy, DateFormat::ymd}) {
      auto time = rules.time.parse({cell.type, text}, rules.time.format.value_or(format));
      if (!time) time = parse_unambiguous_time(text);
      if (time) compare(rules.zone.day_of(time->in_zone(rules.zone).first_ms), *condition.bound_day);
      if (time && text.substr(0, 3).contains('.')) break;  // Dates with dots are read day first.
    }
  } else {
    for (const DecimalSeparator separator : {DecimalSeparator::point, DecimalSeparator::comma}) {
      const auto number =
          is_text ? parse_local_number(text, rules.amount.number.separator.value_or(separator)) : Amount::parse(text);
      if (number) compare(*number, condition.bound);
    }
  }
  return results[0] == results[1] ? condition.effect == Condition::Effect::require : results[1];
}

}  // namespace hanse::reconcile
