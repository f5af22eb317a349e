// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/date_text.hpp"

#include <chrono>
#include <cmath>

#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kTimeSizeMax = 80;
// English, German, French, Spanish, Italian, Dutch and Portuguese.
constexpr std::array<std::string_view, 12> kMonthNames{
    "january januar jänner janvier enero gennaio januari janeiro",
    "february februar février fevrier febrero febbraio februari fevereiro",
    "march märz mrz mars marzo maart mrt março",
    "april avril abril aprile",
    "may mai mayo maggio mei maio",
    "june juni juin junio giugno junho",
    "july juli juillet julio luglio julho",
    "august août aout agosto augustus",
    "september septembre septiembre settembre setembro",
    "october oktober octobre octubre ottobre outubro",
    "november novembre noviembre novembro",
    "december dezember décembre decembre diciembre dicembre dezembro"};
// Abbreviations with several common meanings, such as CST, IST and BST, are left out.
constexpr std::pair<std::string_view, int> kZoneHours[] = {
    {"WET", 0},   {"WEST", 1}, {"CET", 1},  {"CEST", 2}, {"MEZ", 1},  {"MESZ", 2}, {"EET", 2},
    {"EEST", 3},  {"MSK", 3},  {"HKT", 8},  {"SGT", 8},  {"JST", 9},  {"KST", 9},  {"AEST", 10},
    {"AEDT", 11}, {"EST", -5}, {"EDT", -4}, {"MST", -7}, {"MDT", -6}, {"PST", -8}, {"PDT", -7}};
constexpr std::array<std::string_view, 7> kWeekdayNames{"monday", "tuesday",  "wednesday", "thursday",
                                                        "friday", "saturday", "sunday"};

struct DatePart {
  unsigned value = 0;
  std::size_t digits = 0;  // 0 for the name of a month
};
using DateParts = std::array<DatePart, 3>;

unsigned small_number(std::string_view digits) { return parse_int<std::uint16_t>(digits).value_or(9999); }

bool consume_any(std::string_view& text, std::initializer_list<std::string_view> prefixes) {
  if (text.empty() || is_digit(text[0])) return false;
  for (const std::string_view prefix : prefixes)
    if (consume(text, prefix)) return true;
  return false;
}

void skip_date_separators(std::string_view& text) {
  while (consume_any(text, {"-", "/", ".", " ", ",", "de ", "年", "月"})) continue;
}

// Returns the position from 1 of the only entry that contains the word, or 0.
unsigned find_foreign_name(const std::string& word, const auto& names) {
  const auto has_word = [&](std::string_view name) { return name.contains(word); };
  if (std::ranges::count_if(names, has_word) != 1) return 0;
  return static_cast<unsigned>(std::ranges::find_if(names, has_word) - names.begin()) + 1;
}

// Removes one of the names or an abbreviation of it. Returns its position from 1, or 0.
unsigned consume_name(std::string_view& text, const auto& names) {
  std::size_t size = 0;
  while (size < text.size() && (is_letter(text[size]) || text[size] == '\xC3')) size += is_letter(text[size]) ? 1 : 2;
  if (size < 3 || size > text.size()) return 0;
  const std::string word = fold_text(text.substr(0, size));
  unsigned found = 0;
  for (unsigned i = 0; i < names.size() && found == 0; ++i)
    if (names[i].starts_with(word)) found = i + 1;
  if (found == 0) found = find_foreign_name(" " + word, names);
  if (found != 0) text.remove_prefix(size);
  return found;
}

// Splits digits without separators. Eight digits that are a valid YYYYMMDD cannot also end in a valid year.
DateParts split_date_digits(std::string_view digits, DateFormat format) {
  std::array<std::size_t, 3> sizes{2, 2, 2};
  if (digits.size() == 8) sizes[small_number(digits.substr(4, 2)) <= 12 || format == DateFormat::ymd ? 0 : 2] = 4;
  DateParts parts;
  for (std::size_t i = 0; i < parts.size(); digits.remove_prefix(sizes[i++]))
    parts[i] = {small_number(digits.substr(0, sizes[i])), sizes[i]};
  return parts;
}

std::optional<DateParts> consume_date_parts(std::string_view& text, DateFormat format) {
  std::string_view rest = text;
  if (const std::string_view digits = consume_digits(rest).substr(0, 8); digits.size() == 6 || digits.size() == 8) {
    text.remove_prefix(digits.size());
    return split_date_digits(digits, format);
  }
  consume_name(text, kWeekdayNames);
  DateParts parts;
  for (DatePart& part : parts) {
    skip_date_separators(text);
    const std::string_view digits = consume_digits(text);
    part = {digits.empty() ? consume_name(text, kMonthNames) : small_number(digits), digits.size()};
    if (part.digits == 0 && part.value == 0) return std::nullopt;
    if (!text.starts_with('-')) consume_any(text, {"st", "nd", "rd", "th", "日"});
  }
  if (text == "." || text.starts_with(". ")) text.remove_prefix(1);  // as in Hungary and Korea
  return parts;
}

std::optional<WrittenTime> resolve_date(const DateParts& parts, DateFormat format) {
  WrittenTime time;
  if (parts[0].digits == 4) format = DateFormat::ymd;
  else if (parts[0].digits == 0) format = DateFormat::mdy;
  else if (parts[1].digits == 0 && (format != DateFormat::ymd || parts[2].digits == 4)) format = DateFormat::dmy;
  else time.depends_on_format = true;
  if (format > DateFormat::ymd) return std::nullopt;
  auto [day, month, year] = parts;
  if (format == DateFormat::mdy) std::swap(day, month);
  if (format == DateFormat::ymd) std::swap(day, year);
  if (year.digits == 2) year.value += year.value < 70 ? 2000 : 1900;
  if (year.value < 1900 || year.value > 2199 || month.digits > 2 || day.digits == 0 || day.digits > 2)
    return std::nullopt;
  const auto date =
      std::chrono::year(static_cast<int>(year.value)) / std::chrono::month(month.value) / std::chrono::day(day.value);
  if (!date.ok()) return std::nullopt;
  time.local_ms = std::chrono::sys_days(date).time_since_epoch().count() * kDayMs;
  return time;
}

// Returns the digits of the hour, the minute and the second.
std::array<std::string_view, 3> consume_clock_digits(std::string_view& text) {
  const std::string_view first = consume_digits(text);
  if (first.size() == 4 || first.size() == 6) return {first.substr(0, 2), first.substr(2, 2), first.substr(4)};
  if (first.size() == 5) return {first.substr(0, 1), first.substr(1, 2), first.substr(3)};
  std::array<std::string_view, 3> digits{first};
  if (consume_any(text, {":", ".", "时"})) digits[1] = consume_digits(text);
  if (consume_any(text, {":", ".", "分"})) digits[2] = consume_digits(text);
  consume(text, "秒");
  return digits;
}

std::optional<WrittenTime> add_clock(WrittenTime time, std::string_view text) {
  bool is_am = consume(text, "上午");
  bool is_pm = consume(text, "下午");
  text = trimmed(text);
  const auto digits = consume_clock_digits(text);
  unsigned hour = small_number(digits[0]);
  const unsigned minute = small_number(digits[1]);
  const unsigned second = digits[2].empty() ? 0 : small_number(digits[2]);
  time.precision_ms = digits[2].empty() ? kMinuteMs : kSecondMs;
  if (!digits[2].empty() && consume_any(text, {".", ","})) {
    for (const char digit : consume_digits(text).substr(0, 3)) {
      time.precision_ms /= 10;
      time.local_ms += (digit - '0') * time.precision_ms;
    }
  }
  text = trimmed(text);
  is_am |= consume_any(text, {"AM", "am", "a.m."});
  is_pm |= consume_any(text, {"PM", "pm", "p.m."});
  if (is_am || is_pm) {
    if (hour > 12) return std::nullopt;
    hour = (hour % 12) + (is_pm ? 12 : 0);
  }
  if (hour > 23 || minute > 59 || second > 60) return std::nullopt;
  time.local_ms += (hour * kHourMs) + (minute * kMinuteMs) + (second * kSecondMs);
  if (text.empty()) return time;
  time.offset_ms = parse_utc_offset(trimmed(text));
  for (const auto& [name, hours] : kZoneHours)
    if (trimmed(text) == name) time.offset_ms = hours * kHourMs;
  return time.offset_ms ? std::optional(time) : std::nullopt;
}

std::optional<WrittenTime> parse_day_number(std::string text, DateFormat format) {
  std::ranges::replace(text, ',', '.');
  double days = 0;
  const char* end = text.data() + text.size();
  // Excel's calendar is wrong before day 61, because it includes 29 February 1900.
  if (std::from_chars(text.data(), end, days).ptr != end || !(days >= 61 && days < 100'000)) return std::nullopt;
  days -= format == DateFormat::excel ? 25'569 : 24'107;
  return WrittenTime{std::llround(days * 86'400) * kSecondMs, text.contains('.') ? kSecondMs : kDayMs, {}, true};
}

}  // namespace

TimeSpan WrittenTime::in_zone(const TimeZone& zone) const {
  if (offset_ms) return {local_ms - *offset_ms, local_ms - *offset_ms + precision_ms - 1};
  const TimeSpan start = zone.to_utc(local_ms);
  if (precision_ms != kDayMs) return {start.first_ms, start.last_ms + precision_ms - 1};
  return {start.first_ms, std::max(start.first_ms, zone.to_utc(local_ms + kDayMs).first_ms - 1)};
}

std::optional<WrittenTime> parse_time(std::string_view text, DateFormat format) {
  if (text.size() > kTimeSizeMax) return std::nullopt;
  if ((text.size() == 10 || text.size() == 13) && is_all_digits(text)) {
    const std::int64_t unit_ms = text.size() == 10 ? kSecondMs : 1;
    return WrittenTime{parse_int<std::int64_t>(text).value_or(0) * unit_ms, unit_ms, 0};
  }
  if (format >= DateFormat::excel) {
    if (const auto time = parse_day_number(std::string(text), format)) return time;
  }
  const auto parts = consume_date_parts(text, format);
  if (!parts) return std::nullopt;
  const auto date = resolve_date(*parts, format);
  if (!date || text.empty()) return date;
  if (text.size() > 3 && text[3] == '.') consume(text, "-");  // DB2 writes 2026-01-20-12.00.01.
  consume_any(text, {"T", "t", ",", " at "});
  return add_clock(*date, trimmed(text));
}

std::optional<WrittenTime> parse_time_with_pattern(std::string_view text, std::string_view pattern) {
  constexpr std::string_view kDirectives = "YymdHMS";
  std::array<std::string_view, kDirectives.size()> parts;
  std::string month;
  while (!pattern.empty()) {
    const bool is_directive = consume(pattern, "%") && !pattern.empty() && pattern[0] != '%';
    if (pattern.empty()) return std::nullopt;
    const std::string_view next = pattern.substr(0, 1);
    pattern.remove_prefix(1);
    if (!is_directive) {
      if (!consume(text, next)) return std::nullopt;
    } else if (next == "b") {
      month = std::to_string(consume_name(text, kMonthNames));
      parts[kDirectives.find('m')] = month;
    } else if (next == "*") {
      text.remove_prefix(pattern.empty() ? text.size() : std::min(text.find(pattern[0]), text.size()));
    } else {
      // Next to another number, a number must have all its digits.
      const std::size_t size = next == "Y" ? 4 : 2;
      std::string_view rest = text.substr(0, size);
      const std::string_view digits = consume_digits(rest);
      const bool may_be_short = next != "Y" && next != "y" && !pattern.starts_with('%');
      if (!kDirectives.contains(next) || digits.size() < (may_be_short ? 1 : size)) return std::nullopt;
      parts[kDirectives.find(next)] = digits;
      text.remove_prefix(digits.size());
    }
  }
  const auto [long_year, short_year, months, days, hours, minutes, seconds] = parts;
  std::string plain = fmt::format("{}{}-{}-{}", long_year, short_year, months, days);
  if (hours.empty() && !text.empty()) return std::nullopt;
  if (!hours.empty()) plain += fmt::format(" {}:{}{}{}{}", hours, minutes, seconds.empty() ? "" : ":", seconds, text);
  return parse_time(plain, DateFormat::ymd);
}

bool is_valid_time_pattern(std::string_view pattern) {
  std::string seen;
  for (std::size_t at = pattern.find('%'); at != pattern.npos; at = pattern.find('%', at + 2)) {
    if (at + 1 == pattern.size() || !std::string_view("YymbdHMS*%").contains(pattern[at + 1])) return false;
    seen += pattern[at + 1];
  }
  const auto count = [&](char first, char second) {
    return std::ranges::count(seen, first) + std::ranges::count(seen, second);
  };
  return count('Y', 'y') == 1 && count('m', 'b') == 1 && count('d', 0) == 1 && count('H', 0) == count('M', 0);
}

std::optional<WrittenTime> parse_unambiguous_time(std::string_view text) {
  const auto time = parse_time(text, DateFormat::ymd);
  return time && !time->depends_on_format ? time : std::nullopt;
}

}  // namespace hanse::reconcile
