// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/entry.hpp"

#include <gtest/gtest.h>

#include "codec/abi.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

TEST(Fisco2Condition, MatchesAsTextOrAsNumber) {
  using C = Comparison;
  const struct {
    std::vector<std::pair<Comparison, std::string_view>> comparisons;
    std::vector<std::string_view> matching;
    std::vector<std::string_view> others;
  } cases[] = {
      {{{C::eq, "5"}}, {"5"}, {"05", "6", ""}},
      {{{C::eq, ""}}, {""}, {"0"}},
      {{{C::ne, "a"}}, {"", "b", "5"}, {"a"}},
      {{{C::gt, "9"}}, {"10", "010"}, {"9", "8", "x", "10 ", "9223372036854775808"}},
      {{{C::ge, "0"}}, {"0", "", "9223372036854775807"}, {"-1"}},
      {{{C::lt, "0"}}, {"-1", "-9223372036854775808"}, {"0", ""}},
      {{{C::le, "-3"}}, {"-3", "-4"}, {"-2"}},
      {{{C::lt, "9223372036854775808"}}, {}, {"1"}},
      {{{C::gt, "x"}}, {}, {"1", "y"}},
      {{{C::ge, "2"}, {C::lt, "4"}}, {"2", "3"}, {"1", "4"}},
      {{{C::gt, "5"}, {C::lt, "5"}}, {}, {"4", "5", "6"}},
      {{{C::gt, "7"}, {C::gt, "1"}}, {"2"}, {"1"}},
      {{{C::gt, "7"}, {C::eq, "a"}}, {"a"}, {"8"}},
      {{{C::eq, "5"}, {C::le, "7"}}, {"5", "7"}, {"4", "8"}},
      {{{C::ne, "5"}, {C::ge, "3"}}, {"3", "4"}, {"2", "5", "6"}},
  };
  for (const auto& each : cases) {
    SCOPED_TRACE(&each - cases);
    Condition condition;
    for (const auto& [comparison, value] : each.comparisons) add_comparison(condition, "f", comparison, value);
    ASSERT_EQ(condition.ranges.size(), 1U);
    for (const auto value : each.matching) EXPECT_TRUE(matches(condition.ranges[0], value)) << value;
    for (const auto value : each.others) EXPECT_FALSE(matches(condition.ranges[0], value)) << value;
  }
}

TEST(Fisco2Entry, ConvertsEveryInt256AndNothingElse) {
  const std::string_view lowest = "-57896044618658097711785492504343953926634992332820282019728792003956564819968";
  const std::string_view highest = "57896044618658097711785492504343953926634992332820282019728792003956564819967";
  for (const std::string_view text : {lowest, highest, std::string_view("0"), std::string_view("-12")})
    EXPECT_EQ(format_int256(parse_int256(text).value()), text);
  EXPECT_EQ(parse_int256("-12"), abi::signed_number(-12));
  EXPECT_FALSE(parse_int256(lowest.substr(1)));
  EXPECT_FALSE(parse_int256("-57896044618658097711785492504343953926634992332820282019728792003956564819969"));
  for (const std::string_view text : {"", "-", "--1", "1.0", "0x1", " 1"}) EXPECT_FALSE(parse_int256(text)) << text;
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
