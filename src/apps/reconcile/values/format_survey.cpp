// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/format_survey.hpp"

#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

bool FormatSurvey::add_readings(const auto& readings, std::string_view text, std::uint64_t row) {
  if (std::ranges::none_of(readings, [](const auto& reading) { return reading.has_value(); })) return false;
  const auto remember = [&](std::string& example) {
    if (example.empty()) example = fmt::format("\"{}\" in row {}", printable(text), row);
  };
  for (std::size_t i = 0; i < readings.size(); ++i) {
    if (!readings[i]) remember(rejected_[i]);
    for (std::size_t j = i + 1; j < readings.size(); ++j)
      if (readings[i] != readings[j]) remember(disputed_[i][j]);
  }
  return true;
}

bool FormatSurvey::add_number(std::string_view text, std::uint64_t row) {
  names_ = kDecimalSeparatorNames;
  const std::array readings{parse_local_number(text, DecimalSeparator::point),
                            parse_local_number(text, DecimalSeparator::comma)};
  return add_readings(readings, text, row);
}

bool FormatSurvey::add_date(std::string_view text, std::uint64_t row) {
  names_ = std::span(kDateFormatNames).first(kFormatCountMax);
  std::array<std::optional<WrittenTime>, kFormatCountMax> readings{parse_time(text, DateFormat::dmy)};
  if (readings[0] && !readings[0]->depends_on_format) return true;
  const bool is_day_first_with_dots = readings[0] && text.substr(0, 3).contains('.');
  if (!is_day_first_with_dots) {
    readings[1] = parse_time(text, DateFormat::mdy);
    readings[2] = parse_time(text, DateFormat::ymd);
  }
  return add_readings(readings, text, row);
}

FormatDecision FormatSurvey::decide() const {
  FormatDecision decision;
  for (std::size_t i = 0; i < names_.size(); ++i) {
    if (!rejected_[i].empty()) {
      decision.matters = true;
      continue;
    }
    if (decision.choices.empty()) decision.format = i;
    decision.choices.push_back(names_[i]);
    if (const std::string& example = disputed_[decision.format][i]; !example.empty())
      decision.problem = fmt::format("is ambiguous: {} can be read in more than one way", example);
  }
  if (decision.choices.empty() && !names_.empty()) {
    const std::string& other = rejected_[rejected_[0] == rejected_[1] ? 2 : 1];
    decision.problem = fmt::format("mixes formats: {} and {}", other, rejected_[0]);
    decision.choices.assign(names_.begin(), names_.end());
  }
  return decision;
}

}  // namespace hanse::reconcile
