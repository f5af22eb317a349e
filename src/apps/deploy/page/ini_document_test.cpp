// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/ini_document.hpp"

#include <gtest/gtest.h>

#include "base/text_encoding.hpp"
#include "testing/saved_text.hpp"

namespace hanse::deploy::page {
namespace {

std::string after_edit(std::string_view saved, const IniEdit& edit) {
  IniDocument document = IniDocument::parse(saved, "f").value();
  const auto edited = document.apply(edit);
  return edited ? document.bytes() : edited.error().text;
}

TEST(IniDocument, ChangesOnlyTheEditedLines) {
  struct Case {
    const char* before;
    IniEdit edit;
    const char* after;
  };
  const std::vector<Case> cases{
      {"# a\r\n[s]\nk=1\r\nj = 2", {"s", "k", " 3 "}, "# a\r\n[s]\nk = 3\r\nj = 2"},
      {"[s]\n  k=\"1\"\n", {"s", "k", "1"}, "[s]\n  k=\"1\"\n"},
      {"\xef\xbb\xbf[s]\r\nk = 1", {"s", "j", ""}, "\xef\xbb\xbf[s]\r\nk = 1\r\nj =\r\n"},
      {"[s]\rk = 1\r", {"s", "j", "2"}, "[s]\rk = 1\rj = 2\r"},
      {"[s]\nk = 1\n\n# t\n[t]\nj = 1\n", {"s", "j", "2"}, "[s]\nk = 1\nj = 2\n\n# t\n[t]\nj = 1\n"},
      {"[s]\n# j = example\nk = 1\n", {"s", "j", "2"}, "[s]\n# j = example\nj = 2\nk = 1\n"},
      {"[s]\n# \xb1\xb1\xbe\xa9\nk = 1\n", {"s", "k", {}}, "[s]\n# \xb1\xb1\xbe\xa9\n"},
      {"[s]\ninvalid\n", {"host a", "", ""}, "[s]\ninvalid\n\n[host a]\n"},
      {"", {"s", "k", "1"}, "[s]\nk = 1\n"},
      {"[r]\n\n# s\n[s]\nk = 1\n# j = 2\n\n# t\n[t]\n", {"s", "", {}}, "[r]\n\n# t\n[t]\n"},
      {"[r]\n# r\n[s]\nk = 1\n# t\n[t]\n", {"s", "", {}}, "[r]\n# r\n# t\n[t]\n"},
      {"[s]\n", {"t", "k", {}}, "[s]\n"},
      {"[s]\n", {"s", "k", "1\n[t]"}, "f: [s] k must be a single line"},
      {"[s]\n", {"s", "#k", "1"}, "f: [s] #k is not a valid key"},
      {"[s]\n", {"s", "k=j", "1"}, "f: [s] k=j is not a valid key"},
      {"[s]\n", {"", "k", "1"}, "f: [] k is not a valid section name"}};
  for (const Case& one : cases) EXPECT_EQ(after_edit(one.before, one.edit), one.after) << printable(one.before);
}

TEST(IniDocument, EditsEveryEncodingAlike) {
  for (const Saved& saved : saved_by_all("# 北京\n[s]\nk = 1\n"))
    EXPECT_EQ(decode_text(after_edit(saved.bytes, {"s", "j", "2"}), "f").value(), "# 北京\n[s]\nk = 1\nj = 2\n")
        << saved.way;
}

TEST(IniDocument, KeepsTheBytesOfLinesThatATextEditorLeftAlone) {
  IniDocument document = IniDocument::parse("[s]\r\n# \xb1\xb1\nk = 1\r\n", "f").value();
  EXPECT_EQ(document.text(), "[s]\n# \uFFFD\uFFFD\nk = 1\n");
  ASSERT_TRUE(document.replace_text("# new\n[s]\n# \uFFFD\uFFFD\nk = 2\n"));
  EXPECT_EQ(document.bytes(), "# new\r\n[s]\r\n# \xb1\xb1\nk = 2\r\n");
}

TEST(IniDocument, LimitsTheNumberOfLines) {
  EXPECT_EQ(IniDocument::parse(std::string(IniDocument::kLineCountMax + 1, '\n'), "f").error().code, Code::too_large);
}

}  // namespace
}  // namespace hanse::deploy::page
