// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/frozen_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "base/parse_int.hpp"

namespace hanse::precompiled {
namespace {

namespace chrono = std::chrono;

// In `pattern`, 0 stands for any digit, and T also for t.
bool matches_time_pattern(std::string_view text, std::string_view pattern) {
  return std::ranges::equal(text, pattern, [](char c, char wanted) {
    return wanted == '0' ? c >= '0' && c <= '9' : c == wanted || (wanted == 'T' && c == 't');
  });
}

int time_field(std::string_view text, std::size_t start, std::size_t size = 2) {
  return parse_int<int>(text.substr(start, size)).value_or(0);
}

std::optional<chrono::minutes> parse_time_offset(std::string_view text) {
  if (text == "Z" || text == "z") return chrono::minutes(0);
  if (!matches_time_pattern(text, "+00:00") && !matches_time_pattern(text, "-00:00")) return std::nullopt;
  const int hours = time_field(text, 1), minutes = time_field(text, 4);
  if (hours > 23 || minutes > 59) return std::nullopt;
  return chrono::minutes((text.starts_with('-') ? -1 : 1) * (hours * 60 + minutes));
}

}  // namespace

void append_utf8(std::string& text, std::uint32_t code_point) {
  constexpr std::uint32_t kLeadBits[] = {0x00, 0xc0, 0xe0, 0xf0};
  const int trailing = code_point < 0x80 ? 0 : code_point < 0x800 ? 1 : code_point < 0x10000 ? 2 : 3;
  text += static_cast<char>(kLeadBits[trailing] | code_point >> (6 * trailing));
  for (int i = trailing - 1; i >= 0; --i) text += static_cast<char>(0x80 | (code_point >> (6 * i) & 0x3f));
}

std::string format_block_time(std::int64_t time_s) {
  const chrono::sys_seconds time{chrono::seconds(time_s)};
  const auto midnight = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date(midnight);
  const chrono::hh_mm_ss of_day(time - midnight);
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), of_day.hours().count(),
                     of_day.minutes().count(), of_day.seconds().count());
}

std::optional<std::int64_t> parse_block_time(std::string_view text) {
  constexpr std::string_view kPattern = "0000-00-00T00:00:00";
  if (!matches_time_pattern(text.substr(0, kPattern.size()), kPattern)) return std::nullopt;
  const auto date = chrono::year(time_field(text, 0, 4)) / time_field(text, 5) / time_field(text, 8);
  const int hour = time_field(text, 11), minute = time_field(text, 14), second = time_field(text, 17);
  if (!date.ok() || hour > 23 || minute > 59 || second > 60) return std::nullopt;
  std::string_view rest = text.substr(kPattern.size());
  if (rest.starts_with('.')) {
    const std::size_t end = std::min(rest.find_first_not_of("0123456789", 1), rest.size());
    if (end == 1) return std::nullopt;
    rest.remove_prefix(end);
  }
  const auto offset = parse_time_offset(rest);
  if (!offset) return std::nullopt;
  const auto time = chrono::sys_days(date) + chrono::hours(hour) + chrono::minutes(minute) + chrono::seconds(second);
  return (time - *offset).time_since_epoch().count();
}

}  // namespace hanse::precompiled
