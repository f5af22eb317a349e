// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_file.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse {
namespace {

constexpr char kText[] =
    "; a node\n"
    "name = n0\r\n"
    "[rpc]\n"
    "  listen = 127.0.0.1:20200   \n"
    "# comment\n"
    "threads=4\n"
    "token = a=b#c\n"
    "[peers]\n"
    "node.0 = one\n"
    "node.1 =\n"
    "[rpc]\n"
    "tls = true";

ConfigFile parsed(std::string_view text) { return ConfigFile::parse(text, "node.ini").value(); }
std::string refusal(std::string_view text) { return ConfigFile::parse(text, "node.ini").error().text; }

TEST(ConfigFile, ReadsSectionsKeysAndComments) {
  ConfigFile file = parsed(kText);
  EXPECT_EQ(file.find("", "name"), "n0");
  EXPECT_EQ(file.find("rpc", "listen"), "127.0.0.1:20200");
  EXPECT_EQ(file.find("rpc", "token"), "a=b#c");
  EXPECT_EQ(file.find("peers", "node.1"), "");
  EXPECT_EQ(file.find("peers", "node.2"), std::nullopt);
  EXPECT_EQ(file.number_or("rpc", "threads", 0, 1, 8).value(), 4u);
  EXPECT_TRUE(file.flag_or("rpc", "tls", false).value());
  EXPECT_EQ(file.keys("peers"), (std::vector<std::string>{"node.0", "node.1"}));
}

TEST(ConfigFile, RefusesAKeyThatStandsTwice) {
  EXPECT_EQ(refusal("[a]\nx=1\n[b]\nx=1\n[a]\nx=2\n"), "node.ini:6: [a] x is already set on line 2");
}

TEST(ConfigFile, RefusesLinesThatAreNeitherSectionNorKey) {
  EXPECT_EQ(refusal("\n[a\n"), "node.ini:2: invalid section header; expected [name]");
  EXPECT_EQ(refusal("[ ]"), "node.ini:1: invalid section header; expected [name]");
  EXPECT_EQ(refusal("hello"), "node.ini:1: invalid line; expected [section] or key = value");
  EXPECT_EQ(refusal("= 3"), "node.ini:1: invalid line; expected [section] or key = value");
}

TEST(ConfigFile, SeesNoBlanksThatNobodySees) {
  ConfigFile file = parsed("\u00A0[groups]\u00A0\r\n\u3000group0\u00A0=\u00A0 groups/a\u00A0b \u200B\n");
  EXPECT_EQ(file.find("groups", "group0"), "groups/a\u00A0b");
}

TEST(ConfigFile, TakesWhatEditorsSave) {
  EXPECT_EQ(parsed("\xEF\xBB\xBF[a]\r\nx = 1\r\n").find("a", "x"), "1");
  const std::string_view utf16("\xFF\xFE[\0a\0]\0\r\0\n\0x\0=\0001\0", 18);
  EXPECT_EQ(parsed(utf16).find("a", "x"), "1");
}

TEST(ConfigFile, RefusesMoreThanItsSize) {
  EXPECT_EQ(ConfigFile::parse(std::string(ConfigFile::kSizeMax + 1, '\n'), "x").error().code, Code::too_large);
}

TEST(ConfigFile, NumbersKeepTheirBounds) {
  ConfigFile file = parsed("[a]\nlow=1\nhigh=99\nbad=7x\nnegative=-1\nhuge=99999999999999999999\n");
  EXPECT_EQ(file.number_or("a", "low", 5, 2, 9).error().text, "node.ini:2: [a] low = 1 must be a number from 2 to 9");
  for (const char* key : {"high", "bad", "negative", "huge"}) EXPECT_FALSE(file.number_or("a", key, 5, 2, 9)) << key;
  EXPECT_EQ(file.number_or("a", "absent", 5, 2, 9).value(), 5u);
}

TEST(ConfigFile, AFlagIsTrueOrFalse) {
  ConfigFile file = parsed("[a]\nflag=yes\n");
  EXPECT_EQ(file.flag_or("a", "flag", true).error().text, "node.ini:2: [a] flag = yes must be true or false");
}

TEST(ConfigFile, ExplainsANumberWithACommentAndKeepsTextWithOne) {
  ConfigFile file = parsed("[a]\nport = 1 # one\nname = ship ; first\n");
  EXPECT_EQ(file.number_or("a", "port", 5, 0, 9).error().text,
            "node.ini:2: [a] port = 1 # one must be a number from 0 to 9; put comments on a separate line");
  EXPECT_EQ(file.find("a", "name"), "ship ; first");
}

TEST(ConfigFile, FindsKeysThatNobodyRead) {
  ConfigFile file = parsed("[rpc]\nlisten=1\nlissten=2\n");
  EXPECT_TRUE(file.find("rpc", "listen"));
  EXPECT_EQ(file.check_all_read().error().text,
            "node.ini:3: [rpc] lissten is an unknown key; check its spelling and section");
  EXPECT_EQ(file.text_or("rpc", "lissten", ""), "2");
  EXPECT_TRUE(file.check_all_read());
}

TEST(ConfigFile, LoadsAFileUpToTheSizeLimit) {
  const TemporaryFolder folder("config");
  const std::string path = std::string(folder.path()) + "/node.ini";
  const std::string last_line = "\nname = n0";
  std::ofstream(path) << std::string(ConfigFile::kSizeMax - last_line.size(), '#') << last_line;
  auto largest = ConfigFile::load(path);
  std::ofstream(path, std::ios::app) << '1';
  const auto too_large = ConfigFile::load(path);
  ASSERT_TRUE(largest);
  EXPECT_EQ(largest->text_or("", "name", ""), "n0");
  ASSERT_FALSE(too_large);
  EXPECT_EQ(too_large.error().code, Code::too_large);
}

TEST(ConfigFile, SaysWhichFileCannotBeOpened) {
  EXPECT_EQ(ConfigFile::load("/no/such/node.ini").error().text, "cannot open /no/such/node.ini");
}

}  // namespace
}  // namespace hanse
