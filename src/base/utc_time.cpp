// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/utc_time.hpp"

#include <fmt/chrono.h>
#include <fmt/compile.h>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "base/parse_int.hpp"

namespace hanse {
namespace {

namespace chrono = std::chrono;

constexpr std::string_view kDateShape = "0000-00-00", kTimeShape = "00:00:00", kOffsetShape = "00:00";

bool is_decimal_digit(char c) { return c >= '0' && c <= '9'; }

// In `shape`, 0 stands for any digit.
bool has_shape(std::string_view text, std::string_view shape) {
  return std::ranges::equal(text, shape,
                            [](char c, char want) { return want == '0' ? is_decimal_digit(c) : c == want; });
}

int digits_at(std::string_view text, std::size_t start, std::size_t size = 2) {
  return parse_int<int>(text.substr(start, size)).value_or(0);
}

std::optional<chrono::minutes> parse_utc_offset(std::string_view text) {
  if (text == "Z" || text == "z") return chrono::minutes(0);
  if ((!text.starts_with('+') && !text.starts_with('-')) || !has_shape(text.substr(1), kOffsetShape))
    return std::nullopt;
  const int hours = digits_at(text, 1), minutes = digits_at(text, 4);
  if (hours > 23 || minutes > 59) return std::nullopt;
  return chrono::minutes((text.starts_with('-') ? -1 : 1) * (hours * 60 + minutes));
}

}  // namespace

std::int64_t wall_clock_ms() {
  return chrono::duration_cast<chrono::milliseconds>(chrono::system_clock::now().time_since_epoch()).count();
}

std::string utc_text_ms(std::int64_t time_ms) {
  const chrono::sys_time<chrono::milliseconds> time{chrono::milliseconds(time_ms)};
  const auto midnight = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date(midnight);
  const chrono::hh_mm_ss of_day(time - midnight);
  return fmt::format(FMT_COMPILE("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z"), static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), of_day.hours().count(),
                     of_day.minutes().count(), of_day.seconds().count(), of_day.subseconds().count());
}

std::string utc_text(std::int64_t time_ms) {
  const std::string text = utc_text_ms(time_ms);
  return text.substr(0, text.find('.')) + "Z";
}

std::optional<std::int64_t> parse_rfc3339(std::string_view text) {
  constexpr std::size_t kTimeStart = kDateShape.size() + 1, kTimeEnd = kTimeStart + kTimeShape.size();
  if (text.size() <= kTimeEnd || !has_shape(text.substr(0, kDateShape.size()), kDateShape) ||
      !std::string_view("Tt").contains(text[kDateShape.size()]) ||
      !has_shape(text.substr(kTimeStart, kTimeShape.size()), kTimeShape))
    return std::nullopt;
  const auto date = chrono::year(digits_at(text, 0, 4)) / digits_at(text, 5) / digits_at(text, 8);
  const int hour = digits_at(text, 11), minute = digits_at(text, 14), second = digits_at(text, 17);
  if (!date.ok() || hour > 23 || minute > 59 || second > 60) return std::nullopt;

  std::string_view rest = text.substr(kTimeEnd);
  std::string fraction;
  if (rest.starts_with('.')) {
    fraction = rest.substr(1, rest.find_first_not_of("0123456789", 1) - 1);
    if (fraction.empty()) return std::nullopt;
    rest.remove_prefix(1 + fraction.size());
  }
  fraction.resize(3, '0');
  const auto offset = parse_utc_offset(rest);
  if (!offset) return std::nullopt;
  const auto time = chrono::sys_days(date) + chrono::hours(hour) + chrono::minutes(minute) + chrono::seconds(second) +
                    chrono::milliseconds(digits_at(fraction, 0, 3)) - *offset;
  return time.time_since_epoch().count();
}

std::optional<std::int64_t> parse_date_or_time(std::string_view text) {
  return has_shape(text, kDateShape) ? parse_rfc3339(std::string(text) + "T00:00:00Z") : parse_rfc3339(text);
}

std::string date_of(std::int64_t time_s) { return fmt::format("{:%F}", fmt::gmtime(static_cast<std::time_t>(time_s))); }

}  // namespace hanse
