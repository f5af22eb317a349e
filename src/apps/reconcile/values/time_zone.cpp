// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/time_zone.hpp"

#include <chrono>
#include <cstdlib>
#include <ctime>
#include <fstream>

#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

std::int64_t system_offset_ms(std::time_t time) {
  std::tm local{};
  ::localtime_r(&time, &local);
  return local.tm_gmtoff * kSecondMs;
}

// The C library silently uses UTC for an unknown zone.
bool is_installed_zone(const std::string& name) {
  if (name.empty() || !is_letter(name[0]) || name.contains('.') || name.contains('\0')) return false;
  const char* directory = std::getenv("TZDIR");
  std::string magic(4, '\0');
  std::ifstream(fmt::format("{}/{}", directory ? directory : "/usr/share/zoneinfo", name)).read(magic.data(), 4);
  return magic == "TZif";
}

void write_digits(std::string& text, std::size_t start, std::size_t count, std::int64_t value) {
  for (std::size_t i = count; i-- > 0; value /= 10) text[start + i] = static_cast<char>('0' + (value % 10));
}

}  // namespace

std::optional<std::int64_t> parse_utc_offset(std::string_view text) {
  if (text == "Z" || text == "z" || text == "UTC" || text == "GMT") return 0;
  if (!consume(text, "UTC")) consume(text, "GMT");
  const bool is_west = consume(text, "-");
  if (!is_west && !consume(text, "+")) return std::nullopt;
  const std::string_view digits = consume_digits(text);
  std::string_view minute_digits = "00";
  if (digits.size() > 2) minute_digits = digits.substr(2);
  else if (consume(text, ":")) minute_digits = consume_digits(text);
  const int hours = parse_int<int>(digits.substr(0, 2)).value_or(99);
  const int minutes = parse_int<int>(minute_digits).value_or(99);
  if (!text.empty() || minute_digits.size() != 2 || hours > 14 || minutes > 59) return std::nullopt;
  return ((hours * kHourMs) + (minutes * kMinuteMs)) * (is_west ? -1 : 1);
}

Result<TimeZone> TimeZone::load(const std::string& name) {
  TimeZone zone;
  zone.name_ = name;
  if (const auto offset = parse_utc_offset(name)) {
    zone.initial_offset_ms_ = *offset;
    return zone;
  }
  if (!is_installed_zone(name))
    return fail(Code::bad_config,
                "unknown time zone \"{}\"; use an offset such as +08:00, or a name such as Asia/Shanghai from the "
                "tzdata package",
                printable(excerpt(name)));
  const char* current = std::getenv("TZ");
  const bool was_set = current != nullptr;
  const std::string previous = was_set ? current : "";
  ::setenv("TZ", (":" + name).c_str(), 1);
  ::tzset();
  zone.read_transitions();
  if (was_set) ::setenv("TZ", previous.c_str(), 1);
  else ::unsetenv("TZ");
  ::tzset();
  return zone;
}

// Samples the process's zone every other day and bisects each change.
void TimeZone::read_transitions() {
  constexpr std::time_t kStep = 2 * kDayMs / kSecondMs;
  constexpr std::time_t kYear2101 = 4'133'980'800;
  initial_offset_ms_ = system_offset_ms(0);
  std::int64_t offset_ms = initial_offset_ms_;
  for (std::time_t time = kStep; time < kYear2101; time += kStep) {
    if (system_offset_ms(time) == offset_ms) continue;
    for (std::time_t before = time - kStep; before + 1 < time;) {
      const std::time_t middle = (before + time) / 2;
      if (system_offset_ms(middle) == offset_ms) before = middle;
      else time = middle;
    }
    offset_ms = system_offset_ms(time);
    transitions_.push_back({time * kSecondMs, offset_ms});
  }
}

std::int64_t TimeZone::offset_at(std::int64_t utc_ms) const {
  const auto next = std::ranges::upper_bound(transitions_, utc_ms, {}, &Transition::utc_ms);
  return next == transitions_.begin() ? initial_offset_ms_ : std::prev(next)->offset_ms;
}

std::int64_t TimeZone::day_of(std::int64_t utc_ms) const {
  return std::chrono::floor<std::chrono::days>(std::chrono::milliseconds(utc_ms + offset_at(utc_ms))).count();
}

TimeSpan TimeZone::to_utc(std::int64_t local_ms) const {
  const std::int64_t before = local_ms - offset_at(local_ms - kDayMs);
  const std::int64_t after = local_ms - offset_at(local_ms + kDayMs);
  if (before == after || after + offset_at(after) != local_ms) return {before, before};
  if (before + offset_at(before) != local_ms) return {after, after};
  return {std::min(before, after), std::max(before, after)};
}

std::string TimeZone::format(TimeSpan time) const {
  const std::int64_t day = day_of(time.first_ms);
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  std::string text = "0000-00-00T00:00:00+00:00";
  write_digits(text, 0, 4, static_cast<int>(date.year()));
  write_digits(text, 5, 2, static_cast<unsigned>(date.month()));
  write_digits(text, 8, 2, static_cast<unsigned>(date.day()));
  if (time.last_ms - time.first_ms > kDayMs / 2) return text.substr(0, 10);
  const std::int64_t offset_ms = offset_at(time.first_ms);
  const std::int64_t clock_ms = time.first_ms + offset_ms - (day * kDayMs);
  write_digits(text, 11, 2, clock_ms / kHourMs);
  write_digits(text, 14, 2, clock_ms / kMinuteMs % 60);
  write_digits(text, 17, 2, clock_ms / kSecondMs % 60);
  if (offset_ms < 0) text[19] = '-';
  write_digits(text, 20, 2, std::abs(offset_ms) / kHourMs);
  write_digits(text, 23, 2, std::abs(offset_ms) / kMinuteMs % 60);
  return text;
}

}  // namespace hanse::reconcile
