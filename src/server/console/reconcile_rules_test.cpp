// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/reconcile_rules.hpp"

#include <gtest/gtest.h>

namespace hanse::console {
namespace {

const std::string kOwnSource = "[source]\nurl = http://127.0.0.1:1\n";

Result<std::string> confine(std::string_view text) { return confine_rules(text, kOwnSource, {"ibans.csv"}); }

TEST(ReconcileRules, KeepTheirLineNumbersWithoutTheirSourceAndDirectories) {
  const auto rules =
      confine("\xef\xbb\xbf[ source ]\r\narchive = old\r\n[field.a]\r\nlookup = \"C:\\Books\\ibans.csv\"");
  ASSERT_TRUE(rules) << rules.error().text;
  EXPECT_EQ(*rules, "\n\n[field.a]\nlookup = ibans.csv\n\n" + kOwnSource);
}

TEST(ReconcileRules, MayFilterOnAColumnOfAnyName) {
  EXPECT_TRUE(confine("[file.only]\nstate = a.b\nlookup = a/b\ntime_zone = 1.5\nAmount >= 0"));
}

TEST(ReconcileRules, CannotHideTheNodesSource) {
  using std::string_literals::operator""s;
  for (const char* padding : {"", " "}) EXPECT_FALSE(confine("\xef\xbb\xbf#\0"s + padding)) << padding;
}

TEST(ReconcileRules, NameNoOtherFile) {
  using std::string_view_literals::operator""sv;
  for (const auto& [text, advice] : std::initializer_list<std::pair<std::string_view, std::string_view>>{
           {"[reconcile]\nstate = books.db", "carry rows over"},
           {"[reconcile]\rstate = books.db", "carry rows over"},
           {"[file.only]\n\u00A0[reconcile\u200B]\n\uFEFFstate = books.db", "carry rows over"},
           {"[\0c\0h\0a\0i\0n\0]\0\n\0e\0x\0p\0o\0r\0t\0=\0x\0"sv, "copy the export's"},
           {"[contract.bank]\nabi = bank.json", "`signatures`"},
           {"[token.euro]\nauditor_keys = key.json", "machine that has them"},
           {"[field.a]\nlookup = other.csv", "upload it"},
           {"[field.a]\nlookup = ../other.csv", "upload it"},
           {"[reconcile]\ntime_zone = ../zone", "Europe/Berlin"},
           {"[sink]\npath = books.db", "cannot be set"},
           {"table = logs", "cannot be set"},
       }) {
    const auto rules = confine(text);
    ASSERT_FALSE(rules) << text;
    EXPECT_TRUE(rules.error().text.contains(advice)) << rules.error().text;
  }
}

}  // namespace
}  // namespace hanse::console
