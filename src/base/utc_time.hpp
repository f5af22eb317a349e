// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Times as RFC 3339 text, and as milliseconds since 1970-01-01 UTC.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hanse {

std::int64_t wall_clock_ms();

// Returns a text such as 2026-01-31T23:59:59.999Z. The time must be in the years 0 to 9999.
std::string utc_text_ms(std::int64_t time_ms);
std::string utc_text(std::int64_t time_ms);  // Does the same without the fraction of a second.
std::string date_of(std::int64_t time_s);    // Returns a text such as 2036-12-19.

// Parses an RFC 3339 date-time, with any offset and fraction.
std::optional<std::int64_t> parse_rfc3339(std::string_view text);
// Also accepts a date alone, as its first instant in UTC.
std::optional<std::int64_t> parse_date_or_time(std::string_view text);

}  // namespace hanse
