// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/time_zone.hpp"

// Debian's Abseil includes <ciso646>, which warns in C++20.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"
#include <absl/time/time.h>
#pragma GCC diagnostic pop

#include <chrono>
#include <cstdlib>
#include <filesystem>

#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

// The old and the current name of each zone that browsers report by its old name. Debian 13 and Ubuntu 24.04 install
// only the current names, and an old tzdata package lacks the newest.
constexpr std::pair<std::string_view, std::string_view> kRenamedZones[] = {
    {"Africa/Asmera", "Africa/Asmara"},
    {"America/Buenos_Aires", "America/Argentina/Buenos_Aires"},
    {"America/Catamarca", "America/Argentina/Catamarca"},
    {"America/Coral_Harbour", "America/Atikokan"},
    {"America/Cordoba", "America/Argentina/Cordoba"},
    {"America/Godthab", "America/Nuuk"},
    {"America/Indianapolis", "America/Indiana/Indianapolis"},
    {"America/Jujuy", "America/Argentina/Jujuy"},
    {"America/Louisville", "America/Kentucky/Louisville"},
    {"America/Mendoza", "America/Argentina/Mendoza"},
    {"Asia/Calcutta", "Asia/Kolkata"},
    {"Asia/Katmandu", "Asia/Kathmandu"},
    {"Asia/Rangoon", "Asia/Yangon"},
    {"Asia/Saigon", "Asia/Ho_Chi_Minh"},
    {"Atlantic/Faeroe", "Atlantic/Faroe"},
    {"Europe/Kiev", "Europe/Kyiv"},
    {"Pacific/Enderbury", "Pacific/Kanton"},
    {"Pacific/Ponape", "Pacific/Pohnpei"},
    {"Pacific/Truk", "Pacific/Chuuk"},
};

// Loads by path, because the library gives a special meaning to names such as localtime and libc:UTC.
bool load_installed_zone(std::string_view name, absl::TimeZone& zone) {
  consume(name, "right/");  // These files count leap seconds, and block times do not.
  if (name.empty() || !is_letter(name[0]) || name.contains('.') || name.contains('\0')) return false;
  const char* directory = std::getenv("TZDIR");
  const std::string path = fmt::format("{}/{}", directory ? directory : "/usr/share/zoneinfo", name);
  std::error_code error;
  return absl::LoadTimeZone(std::filesystem::absolute(path, error).string(), &zone);
}

bool load_renamed_zone(std::string_view name, absl::TimeZone& zone) {
  for (const auto& [old_name, current_name] : kRenamedZones) {
    if (name == old_name) return load_installed_zone(current_name, zone);
    if (name == current_name) return load_installed_zone(old_name, zone);
  }
  return false;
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
  absl::TimeZone rules;
  if (!load_installed_zone(name, rules) && !load_renamed_zone(name, rules))
    return fail(Code::bad_config,
                "unknown time zone \"{}\"; use an offset such as +08:00, or a name such as Asia/Shanghai from the "
                "tzdata package",
                printable(excerpt(name)));
  absl::Time time = absl::UnixEpoch();
  zone.initial_offset_ms_ = rules.At(time).offset * kSecondMs;
  for (absl::TimeZone::CivilTransition next; rules.NextTransition(time, &next) && next.to.year() <= 2100;) {
    time = rules.At(next.to).trans;
    zone.transitions_.push_back({absl::ToUnixMillis(time), rules.At(time).offset * kSecondMs});
  }
  return zone;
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
