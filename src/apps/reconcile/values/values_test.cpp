// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/reconcile/values/format_survey.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/prng.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::reconcile {
namespace {

std::string shown(const std::optional<Amount>& amount) { return amount ? amount->to_text() : "invalid"; }

TEST(Amount, AgreesWithIntegerArithmeticAtEveryScale) {
  Prng random(1);
  const auto draw = [&] { return static_cast<__int128>(static_cast<std::int64_t>(random.next())) * 987'654'321; };
  for (int i = 0; i < 3000; ++i) {
    const __int128 a = draw();
    const __int128 b = draw();
    const auto of = [&](__int128 value) { return Amount::parse(fmt::format("{}", value), 36 - (i % 75)).value(); };
    ASSERT_EQ(shown(of(a) += of(b)), shown(of(a + b)));
    ASSERT_EQ(shown(of(a) - of(b)), shown(of(a - b)));
    ASSERT_EQ(shown(of(a).abs().times(999'999'999)), shown(of(a * 999'999'999).abs()));
    ASSERT_EQ(of(a) < of(b), a < b);
    ASSERT_TRUE(Amount::parse(of(a).to_text()) == of(a));
  }
}

TEST(Amount, SumsBeyond256Bits) {
  const auto max = Amount::parse("115792089237316195423570985008687907853269984665640564039457584007913129639935", 18);
  EXPECT_EQ(shown(Amount(*max) += *max),
            "231584178474632390847141970017375815706539969331281128078915.16801582625927987");
}

TEST(LocalNumber, IsReadWithEitherSeparator) {
  const std::array<const char*, 3> cases[] = {{"1,234", "1234", "1.234"},
                                              {"0,234", "invalid", "0.234"},
                                              {"1.234,56 €", "invalid", "1234.56"},
                                              {"1\u202F234,5", "invalid", "1234.5"},
                                              {"CHF 1’234.50", "1234.5", "invalid"},
                                              {"1,23,456.00", "123456", "invalid"},
                                              {"($12.00)", "-12", "invalid"},
                                              {"12,00-", "invalid", "-12"},
                                              {"1.300,-", "invalid", "1300"},
                                              {"-300,-- €", "invalid", "-300"},
                                              {"CHF 300.-", "300", "invalid"},
                                              {"12 DR", "-12", "-12"},
                                              {"DR 80.00", "-80", "invalid"},
                                              {"80,00 S", "invalid", "-80"},
                                              {"80.00C", "80", "invalid"},
                                              {"12D", "invalid", "invalid"},
                                              {"-80.00 D", "invalid", "invalid"},
                                              {"-80,00 zł", "invalid", "-80"},
                                              {"Fr. -80.00", "-80", "invalid"},
                                              {"-S$80.00", "-80", "invalid"},
                                              {"-CN¥80.00", "-80", "invalid"},
                                              {"--", "0", "0"},
                                              {"100 DBT", "invalid", "invalid"},
                                              {"12-JAN", "invalid", "invalid"},
                                              {"INV123", "invalid", "invalid"},
                                              {"12 IDR", "12", "12"},
                                              {"－１２．５", "-12.5", "invalid"},
                                              {"1.2E+3", "1200", "invalid"},
                                              {"$ -", "0", "0"},
                                              {"--1", "invalid", "invalid"},
                                              {"1,23,45", "invalid", "invalid"},
                                              {"1e80", "invalid", "invalid"},
                                              {"1e-37", "invalid", "invalid"}};
  std::string buffer;
  for (const auto& [text, point, comma] : cases) {
    EXPECT_EQ(shown(parse_local_number(clean_cell(text, buffer), DecimalSeparator::point)), point) << text;
    EXPECT_EQ(shown(parse_local_number(clean_cell(text, buffer), DecimalSeparator::comma)), comma) << text;
  }
  EXPECT_EQ(shown(parse_workbook_number("0.30000000000000004")), "0.3");
  EXPECT_EQ(shown(parse_workbook_number("50.0999999999999")), "50.1");
  EXPECT_EQ(shown(parse_workbook_number("50.0999999912345")), "50.0999999912345");
  EXPECT_EQ(shown(parse_workbook_number("0.000000000012345")), "0.000000000012345");
}

TEST(WrittenTime, IsReadInCommonForms) {
  const auto read = [](const char* text, DateFormat format = DateFormat::dmy) {
    const auto time = parse_time(text, format);
    return time ? TimeZone().format(time->in_zone({})) : "invalid";
  };
  for (const char* text : {"31.01.2026", "31/1/26", "31-Jan-26", "Saturday, January 31st, 2026", "2026年1月31日",
                           "20260131", "310126", "31012026", "2026. 1. 31.", "31 janv. 2026", "31 de enero de 2026"})
    EXPECT_EQ(read(text), "2026-01-31") << text;
  for (const char* text : {"2026-01-31T22:05:00.123456+08:00", "31/01/2026 2:05 PM", "20260131140500", "1769868300",
                           "2026-01-31-14.05.00.000000", "2026-01-31 15:05:00 CET", "2026-01-31 90500 EST"})
    EXPECT_EQ(read(text), "2026-01-31T14:05:00+00:00") << text;
  for (const char* text : {"", "29.02.2026", "03/04", "2026-01-31 25:00", "2026-01-31 10:00 CST", "46053", "1 jui 2026",
                           "2026-01-31-05:00"})
    EXPECT_EQ(read(text), "invalid") << text;
  for (const char* text : {"26-Jan-31", "31-Jan-2026"}) EXPECT_EQ(read(text, DateFormat::ymd), "2026-01-31") << text;
  EXPECT_EQ(read("46053", DateFormat::excel), "2026-01-31");
  EXPECT_EQ(read("44591.5", DateFormat::excel1904), "2026-01-31T12:00:00+00:00");
}

TEST(WrittenTime, FollowsAPattern) {
  const auto read = [](const char* text, const char* pattern) {
    const auto time = parse_time_with_pattern(text, pattern);
    return time ? TimeZone().format(time->in_zone({})) : "invalid";
  };
  EXPECT_EQ(read("2026-02-01", "%Y-%d-%m"), "2026-01-02");
  EXPECT_EQ(read("Mo 05MÄR26", "%* %d%b%y"), "2026-03-05");
  EXPECT_EQ(read("1405/31012026 CET", "%H%M/%d%m%Y"), "2026-01-31T13:05:00+00:00");
  for (const char* text : {"1012026", "310120261", "31132026"}) EXPECT_EQ(read(text, "%d%m%Y"), "invalid") << text;
  for (const char* pattern : {"%d%m", "%d%m%Y%", "%d%m%Y%q", "%d%m%Y %H"}) EXPECT_FALSE(is_valid_time_pattern(pattern));
}

TEST(TimeZone, HandlesClockChanges) {
  const auto span = [](const char* name, const char* text) {
    const TimeSpan time = parse_unambiguous_time(text)->in_zone(TimeZone::load(name).value());
    return fmt::format("{} for {} min", TimeZone().format({time.first_ms, time.first_ms}).substr(0, 16),
                       (time.last_ms + 1 - time.first_ms) / kMinuteMs);
  };
  EXPECT_EQ(span("Europe/Berlin", "2024-03-31"), "2024-03-30T23:00 for 1380 min");
  EXPECT_EQ(span("Europe/Berlin", "2024-03-31 02:30"), "2024-03-31T01:30 for 1 min");
  EXPECT_EQ(span("Europe/Berlin", "2024-10-27 02:30"), "2024-10-27T00:30 for 61 min");
  EXPECT_EQ(span("America/Sao_Paulo", "2018-11-04"), "2018-11-04T03:00 for 1380 min");  // Midnight was skipped.
  EXPECT_EQ(span("+05:45", "2024-01-01"), "2023-12-31T18:15 for 1440 min");
  EXPECT_EQ(span("right/Europe/Berlin", "2100-03-28"), "2100-03-27T23:00 for 1380 min");
}

TEST(TimeZone, IsFoundUnderItsOldOrItsCurrentName) {
  const TemporaryFolder zones("zones");
  for (const auto& [from, to] : {std::pair("Asia/Kolkata", "Asia/Kolkata"), {"Europe/Kyiv", "Europe/Kiev"}}) {
    std::filesystem::create_directory((zones.path() / to).parent_path());
    std::filesystem::copy_file(std::filesystem::path("/usr/share/zoneinfo") / from, zones.path() / to);
  }
  ::setenv("TZDIR", zones.path().c_str(), 1);
  const auto india = TimeZone::load("Asia/Calcutta"), ukraine = TimeZone::load("Europe/Kyiv");
  const auto absent = TimeZone::load("Asia/Saigon");
  ::unsetenv("TZDIR");
  EXPECT_EQ(india.value().offset_at(0), 330 * kMinuteMs);
  EXPECT_EQ(ukraine.value().offset_at(0), 3 * kHourMs);
  EXPECT_FALSE(absent);
}

TEST(TimeZone, AcceptsOnlyInstalledZones) {
  for (const char* name : {"", "Europe", "Europe/../UTC", "/etc/localtime", "libc:UTC", "Fixed/UTC+08:00:00"})
    EXPECT_FALSE(TimeZone::load(name)) << name;
}

}  // namespace

}  // namespace hanse::reconcile
