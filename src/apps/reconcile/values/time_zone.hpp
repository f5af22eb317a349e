// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A time zone as a table of offsets. All times are milliseconds since 1970; a local time counts them on the wall clock.
#pragma once

#include <optional>
#include <vector>

#include "base/result.hpp"

namespace hanse::reconcile {

constexpr std::int64_t kSecondMs = 1000;
constexpr std::int64_t kMinuteMs = 60 * kSecondMs;
constexpr std::int64_t kHourMs = 60 * kMinuteMs;
constexpr std::int64_t kDayMs = 24 * kHourMs;

// The instants that a written date or time can mean. Both ends are included.
struct TimeSpan {
  std::int64_t first_ms = 0;
  std::int64_t last_ms = 0;
  bool operator==(const TimeSpan&) const = default;
};

// Parses Z, UTC, +08:00, -0530, GMT+8 and similar.
std::optional<std::int64_t> parse_utc_offset(std::string_view text);

class TimeZone {
 public:
  // Accepts an offset, or an IANA name, whose rules from 1970 to 2100 are read from tzdata. Errors: bad_config.
  static Result<TimeZone> load(const std::string& name);

  const std::string& name() const { return name_; }
  std::int64_t offset_at(std::int64_t utc_ms) const;
  // Returns the number of the local day.
  std::int64_t day_of(std::int64_t utc_ms) const;
  // Returns the first and last occurrence of a local time. A skipped time uses the offset before the change.
  TimeSpan to_utc(std::int64_t local_ms) const;
  // Returns the local date for a whole day, and otherwise the start in ISO 8601 with its offset.
  std::string format(TimeSpan time) const;

 private:
  struct Transition {
    std::int64_t utc_ms = 0;
    std::int64_t offset_ms = 0;
  };

  std::string name_ = "UTC";
  std::int64_t initial_offset_ms_ = 0;
  std::vector<Transition> transitions_;
};

}  // namespace hanse::reconcile
