// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "client/shell/amount.hpp"
#include "client/shell/command_line.hpp"
#include "client/shell/contract_names.hpp"
#include "client/shell/sql_parser.hpp"
#include "testing/source_dir.hpp"

namespace hanse::shell {
namespace {

using Texts = std::vector<std::string>;
using TextPair = std::pair<const char*, const char*>;

void expect_error(const auto& result, const TextPair& input_and_cause) {
  ASSERT_FALSE(result) << input_and_cause.first;
  EXPECT_TRUE(result.error().text.contains(input_and_cause.second)) << result.error().text;
}

TEST(Amounts, AreScaledByTheirUnit) {
  const TextPair cases[] = {{"0", "0"},
                            {"007", "7"},
                            {"0x1e", "30"},
                            {"5wei", "5"},
                            {"1.5 Gwei", "1500000000"},
                            {" .25ETHER\r\n", "250000000000000000"},
                            {"0.000000000000000001eth", "1"}};
  for (const auto& [text, wei] : cases) EXPECT_EQ(parse_coins(text).value().to_decimal(), wei) << text;
}

TEST(Amounts, AreNeverRoundedOrGuessed) {
  const TextPair cases[] = {
      {"1.5", "add a unit"},           {"1.000", "add a unit"},       {"1,5ether", "use a point"},
      {"1.000.000wei", "use a point"}, {"1 000", "the unit must be"}, {"1e18", "the unit must be"},
      {"-1", "non-negative"},          {"ether", "non-negative"},     {"0.0000000001gwei", "9 decimal places"}};
  for (const TextPair& one : cases) expect_error(parse_coins(one.first), one);
  expect_error(parse_coins(std::string(60, '9') + "ether"), {"too large", "256 bits"});
  expect_error(parse_tokens("1ether", {"PTS", 18}), {"another unit", "PTS"});
}

TEST(Amounts, OfTokensFollowTheTableThatTheConsolePassesToo) {
  const auto cases = nlohmann::json::parse(std::ifstream(std::string(kSourceDir) + "/tests/console/amounts.json"));
  const auto token_of = [](const nlohmann::json& one) { return Currency{one["symbol"], one["decimals"]}; };
  for (const auto& one : cases["parse"]) {
    const auto amount = parse_tokens(one["text"].get<std::string>(), token_of(one));
    ASSERT_EQ(amount ? amount->to_decimal() : "", one.value("units", "")) << one;
    if (one.contains("readings"))
      EXPECT_TRUE(amount.error().text.contains(one["readings"][0].get<std::string>() + " or " +
                                               one["readings"][1].get<std::string>()))
          << one;
  }
  for (const auto& one : cases["format"])
    EXPECT_EQ(format_tokens(U256::from_decimal(one["units"].get<std::string>()).value(), token_of(one)),
              one["text"].get<std::string>());
}

TEST(Amounts, AreFormattedExactly) {
  EXPECT_EQ(format_amount(0, 18), "0");
  EXPECT_EQ(format_amount(1000, 0), "1000");
  EXPECT_EQ(format_amount(1000, 2), "10");
  EXPECT_EQ(format_amount(50, 3), "0.05");
}

TEST(ShellLines, AreSplitWithoutAnyExpansion) {
  const std::pair<const char*, Texts> cases[] = {
      {"  # a comment", {}},
      {R"(send A f "a b" 'c"d' e\ f "" $HOME *)", {"send", "A", "f", "a b", "c\"d", "e f", "", "$HOME", "*"}},
      {R"(x "a\"b\n" f(uint8)(bool))", {"x", R"(a"b\n)", "f(uint8)(bool)"}},
      {R"(x [1, 2] (it's,"a, ]b") y)", {"x", "[1, 2]", R"((it's,"a, ]b"))", "y"}},
      {R"(x {"a": {"b": "c }"}} y)", {"x", R"({"a": {"b": "c }"}})", "y"}},
      {"SELECT * from t where a = 'b  c'\r", {"sql", "SELECT * from t where a = 'b  c'"}}};
  for (const auto& [line, words] : cases) EXPECT_EQ(split_line(line).value(), words) << line;
  expect_error(split_line("x 'a"), {"a quote", "closing quote"});
  expect_error(split_line("x [a"), {"a bracket", "closing bracket"});
}

TEST(Sql, FindsThePrimaryKeyInEitherForm) {
  for (const char* text : {"create table t(a varchar(10), id BIGINT, b, primary key(id));",
                           "CREATE TABLE `t` (a text, id int PRIMARY KEY, b decimal(10, 2))"}) {
    const SqlStatement statement = parse_sql(text).value();
    EXPECT_EQ(statement.key, "id");
    EXPECT_TRUE(statement.has_integer_key);
    EXPECT_EQ(statement.columns, (Texts{"a", "b"}));
  }
}

TEST(Sql, ReadsConditions) {
  const std::tuple<const char*, SqlOperator, const char*> cases[] = {
      {"a>=-5", SqlOperator::at_least, "-5"},
      {"a <> 'it''s; ok'", SqlOperator::unequal, "it's; ok"},
      {"a = ''", SqlOperator::equal, ""},
      {"a = 苹果", SqlOperator::equal, "苹果"},
      {"a like 'x%'", SqlOperator::starts_with, "x"},
      {"a like '%x\\%'", SqlOperator::ends_with, "x%"},
      {"a LIKE \"%x\\_y%\"", SqlOperator::contains, "x_y"}};
  for (const auto& [text, comparison, value] : cases) {
    const SqlStatement statement = parse_sql(fmt::format("select count from t where {} limit 3, 4", text)).value();
    EXPECT_EQ(statement.conditions.at(0).comparison, comparison) << text;
    EXPECT_EQ(statement.conditions.at(0).value.text, value);
    EXPECT_EQ(statement.offset, 3);
    EXPECT_EQ(statement.limit, 4);
  }
}

TEST(Sql, RejectsWhatTablesCannotDo) {
  const TextPair cases[] = {{"", "expected SELECT"},
                            {"delete from t", "expected WHERE"},
                            {"delete from t where a = 1 or b = 2", "neither OR"},
                            {"delete from t where a = 1; delete from u where a = 1", "the end of the statement"},
                            {"update t set a = a+1 where b = 1", "at \"+1"},
                            {"select * from t where a like 'x_y'", "LIKE supports only"},
                            {"select * from t where a = ‘x’", "curly quotes"},
                            {"insert into t values (1, NULL)", "do not support NULL"},
                            {"insert into t values ('a", "missing the closing"},
                            {"create table t(a, b)", "exactly one PRIMARY KEY"},
                            {"create table t(a primary key, b text unique)", "at \"unique"}};
  for (const TextPair& one : cases) expect_error(parse_sql(one.first), one);
}

TEST(ContractNames, ChooseAnOverloadOnlyIfOneFits) {
  const NamedContract contract{
      .functions = abi::parse_declarations("function f(); function f(uint8); function f(bool);").value()};
  EXPECT_EQ(find_function(contract, "f", 0).value().signature(), "f()");
  EXPECT_EQ(find_function(contract, "f(bool)", 1).value().signature(), "f(bool)");
  expect_error(find_function(contract, "f", 1), {"two fit", "overloaded"});
  expect_error(find_function(contract, "f", 2), {"none fits", "got 2 argument"});
  expect_error(find_function(contract, "g", 0), {"unknown", "no function g"});
}

}  // namespace
}  // namespace hanse::shell
