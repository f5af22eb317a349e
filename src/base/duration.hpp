// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Durations as people write them: 90s, 15m, 24h or 7d.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hanse {

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::string_view kDurationSyntax = "a whole number with `s`, `m`, `h` or `d`, such as `24h`";

// Returns the seconds. The number must be from 1 to 1,000,000, and the unit may be in upper case.
std::optional<std::int64_t> parse_duration(std::string_view text);
// Uses the largest unit that divides `seconds`.
std::string duration_text(std::int64_t seconds);

}  // namespace hanse
