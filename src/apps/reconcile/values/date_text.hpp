// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads dates and times as people and accounting systems write them.
#pragma once

#include <array>

#include "apps/reconcile/values/time_zone.hpp"

namespace hanse::reconcile {

enum class DateFormat : std::uint8_t { dmy, mdy, ymd, excel, excel1904 };
constexpr std::array<std::string_view, 5> kDateFormatNames{"dmy", "mdy", "ymd", "excel", "excel1904"};

struct WrittenTime {
  std::int64_t local_ms = 0;
  std::int64_t precision_ms = kDayMs;
  std::optional<std::int64_t> offset_ms;
  bool depends_on_format = false;

  TimeSpan in_zone(const TimeZone& zone) const;
  bool operator==(const WrittenTime&) const = default;
};

// Parses cleaned text. A form that has only one reading, such as ISO 8601, is accepted with any `format`.
std::optional<WrittenTime> parse_time(std::string_view text, DateFormat format);
// Parses text that has exactly the form of a pattern such as %d%m%Y. An offset or a zone may follow a time.
std::optional<WrittenTime> parse_time_with_pattern(std::string_view text, std::string_view pattern);
// Returns true if the pattern has a year, a month and a day, and only known directives.
bool is_valid_time_pattern(std::string_view pattern);
// Accepts only the forms that have one reading.
std::optional<WrittenTime> parse_unambiguous_time(std::string_view text);

}  // namespace hanse::reconcile
