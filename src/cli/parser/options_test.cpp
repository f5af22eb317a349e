// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/parser/options.hpp"

#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

namespace hanse::cli {
namespace {

using Words = std::vector<std::string>;

struct Parsed {
  std::string first, from;
  Words words;
};

Parsed parse(const std::string& line) {
  Parsed parsed;
  CLI::App parser;
  Command app(parser);
  app.add_option("FIRST", parsed.first)->required();
  app.add_option("--from", parsed.from);
  app.add_word_list("WORDS", parsed.words, "any number of them");
  parser.parse(line);
  return parsed;
}

TEST(WordList, TakesAnyNumberOfWordsAsTheyStand) {
  const Parsed all = parse("f 0x11 100 [a,b] -5 ([1,2],c) --from test0");
  EXPECT_EQ(all.first, "f");
  EXPECT_EQ(all.words, (Words{"0x11", "100", "[a,b]", "-5", "([1,2],c)"}));
  EXPECT_EQ(all.from, "test0");
  EXPECT_EQ(parse("--from test1 f one thing").words, (Words{"one", "thing"}));
  EXPECT_EQ(parse("f [a]").words, Words{"[a]"});
  EXPECT_TRUE(parse("f").words.empty());
  EXPECT_THROW(parse("f one --no-such"), CLI::ParseError);
}

}  // namespace
}  // namespace hanse::cli
