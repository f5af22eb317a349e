// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/model/values.hpp"

#include <charconv>
#include <chrono>

namespace hanse::exporter {
namespace {

constexpr std::string_view kTimestampPattern = "0000-00-00T00:00:00.000Z";

}  // namespace

void append_timestamp(std::string& out, std::int64_t time_ms) {
  const std::chrono::sys_time<std::chrono::milliseconds> time{std::chrono::milliseconds(time_ms)};
  const std::chrono::year_month_day date(std::chrono::floor<std::chrono::days>(time));
  const std::chrono::hh_mm_ss clock(time - std::chrono::floor<std::chrono::days>(time));
  const std::size_t start = out.size();
  out += kTimestampPattern;
  const auto put_digits = [&](std::size_t end, std::int64_t number) {
    for (; number > 0; number /= 10) out[start + --end] = static_cast<char>('0' + (number % 10));
  };
  put_digits(4, static_cast<int>(date.year()));
  put_digits(7, static_cast<unsigned>(date.month()));
  put_digits(10, static_cast<unsigned>(date.day()));
  put_digits(13, clock.hours().count());
  put_digits(16, clock.minutes().count());
  put_digits(19, clock.seconds().count());
  put_digits(23, clock.subseconds().count());
}

std::optional<std::int64_t> parse_timestamp(std::string_view text) {
  if (text.size() != kTimestampPattern.size()) return std::nullopt;
  const auto number = [&](std::size_t start, std::size_t size) {
    std::uint16_t value = 0;
    std::from_chars(text.data() + start, text.data() + start + size, value);
    return value;
  };
  const std::chrono::year_month_day date(std::chrono::year(number(0, 4)), std::chrono::month(number(5, 2)),
                                         std::chrono::day(number(8, 2)));
  if (!date.ok()) return std::nullopt;
  const auto time = std::chrono::sys_days(date) + std::chrono::hours(number(11, 2)) +
                    std::chrono::minutes(number(14, 2)) + std::chrono::seconds(number(17, 2)) +
                    std::chrono::milliseconds(number(20, 3));
  const std::int64_t time_ms = time.time_since_epoch().count();
  if (time_ms < 0 || time_ms > kTimestampMsMax) return std::nullopt;
  std::string canonical;
  append_timestamp(canonical, time_ms);
  if (canonical != text) return std::nullopt;
  return time_ms;
}

}  // namespace hanse::exporter
