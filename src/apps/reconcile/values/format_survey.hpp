// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides the number or date format of a column from all its values. A value that no format can read has no say.
#pragma once

#include <span>

#include "apps/reconcile/values/date_text.hpp"
#include "apps/reconcile/values/number_text.hpp"

namespace hanse::reconcile {

struct FormatDecision {
  std::size_t format = 0;  // a DecimalSeparator or a DateFormat
  bool matters = false;    // False if every format gives the same values.
  std::string problem;     // Empty unless the column is ambiguous or mixes formats.
  std::vector<std::string_view> choices;
};

class FormatSurvey {
 public:
  // Use only one of these for a survey. They take cleaned text, and return whether any format can read it.
  bool add_number(std::string_view text, std::uint64_t row);
  bool add_date(std::string_view text, std::uint64_t row);

  FormatDecision decide() const;

 private:
  static constexpr std::size_t kFormatCountMax = 3;
  using Examples = std::array<std::string, kFormatCountMax>;

  bool add_readings(const auto& readings, std::string_view text, std::uint64_t row);

  std::span<const std::string_view> names_;
  Examples rejected_;                               // for each format, the first value that only others can read
  std::array<Examples, kFormatCountMax> disputed_;  // for each two formats, the first value that they read differently
};

}  // namespace hanse::reconcile
