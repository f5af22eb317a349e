// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a file says about one account for one stretch of time. Every format is reduced to this: a bank statement, one
// of its pages, or a whole table.
#pragma once

#include "apps/reconcile/values/amount.hpp"
#include "apps/reconcile/values/time_zone.hpp"

namespace hanse::reconcile {

// Days since 1970, with both ends included.
struct DaySpan {
  std::int64_t first = INT64_MAX;
  std::int64_t last = INT64_MIN;

  bool is_empty() const { return first > last; }
  void extend(const DaySpan& other) { *this = {std::min(first, other.first), std::max(last, other.last)}; }
  void add(std::int64_t day) { extend({day, day}); }
  // These two require a span that is not empty.
  TimeSpan in_zone(const TimeZone& zone) const {
    return {zone.to_utc(first * kDayMs).first_ms, zone.to_utc((last + 1) * kDayMs).first_ms - 1};
  }
  std::string to_text() const { return fmt::format("{} to {}", day_text(first), day_text(last)); }

  static std::string day_text(std::int64_t day) { return TimeZone().format(DaySpan{day, day}.in_zone({})); }
};

constexpr std::string_view kMisdatedRow =
    "a row is dated outside the period, but the balances show that it was booked at another time. Name the booking "
    "date in [time] file, or set outside_period = include.";

struct Statement {
  std::string account, currency;  // empty for a table
  std::string name;               // for messages
  std::string series;             // Numbers count within a series, such as an account's MT940 statements.
  std::optional<std::int64_t> number;
  std::int64_t page = 0;
  // A page that announces page N adds N, and that page subtracts N. A run's sum is zero if no page is missing.
  std::int64_t open_pages = 0;
  DaySpan days;                               // Those of the entries, unless the statement states its own.
  DaySpan booking_days;                       // of the entries that have one
  int earliest_place = 1, latest_place = -1;  // of the entries' dates: before (-1), in (0) or after (1) the period
  bool has_stated_days = false;
  bool lists_every_day = false;  // True if the next statement must start by the day after this one.
  std::optional<Amount> opening, closing;
  bool is_opening_stated = false;  // False if the balance is absent, or computed from the other one and the entries.
  bool is_closing_stated = false;
  bool is_interim = false;  // True for a report during the day, which the day's statement repeats.
  Amount movement;          // the sum of the booked entries
  std::uint64_t entry_count = 0;
  std::uint64_t digest = 0;    // of the entries
  std::uint32_t source = 0;    // the position of its file in the run
  std::uint64_t last_row = 0;  // in that file
  bool is_carried = false;     // True for the latest statement of an earlier run.

  bool has_final_balance() const { return is_closing_stated && !is_interim; }
};

// The state file stores what the next run needs of a statement. Unpacking marks the statement as carried.
std::string pack_statement(const Statement& statement);
Statement unpack_statement(std::string_view item);

}  // namespace hanse::reconcile
