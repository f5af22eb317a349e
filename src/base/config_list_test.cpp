// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_list.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

using ListTexts = std::vector<std::string>;

Result<ListTexts> list_in_file(const std::string& value, ListItems kind = ListItems::names) {
  ConfigFile file = ConfigFile::parse("[a]\nkey = " + value, "f").value();
  return read_list(file, "a", "key", kind);
}

TEST(ConfigList, ReadsQuotesAndComments) {
  const std::pair<const char*, ListTexts> cases[] = {
      {"", {}},
      {"a,, b c ,", {"a", "b c"}},
      {"admins # not auditors, analysts", {"admins"}},
      {"a,\u00A0b\u3000## c; \"d", {"a", "b"}},
      {"# nobody, yet", {}},
      {R"("eve", "mallory"#left)", {"eve", "mallory"}},
      {R"("Operations, London")", {"Operations, London"}},
      {R"(Operations\, London)", {"Operations, London"}},
      {R"("CN=Smith\, J,DC=bank", CORP\readers)", {R"(CN=Smith\, J,DC=bank)", R"(CORP\readers)"}},
      {R"("say ""a # b""; c")", {R"(say "a # b"; c)"}},
      {"f(address,(uint,bool)), *", {"f(address,(uint,bool))", "*"}},
      {"C#, guest#EXT#@corp, #N/A", {"C#", "guest#EXT#@corp", "#N/A"}},
      {"[::1]:80, http://host:*, O'Brien, YQ==, Yg==", {"[::1]:80", "http://host:*", "O'Brien", "YQ==", "Yg=="}},
  };
  for (const auto& [value, expected] : cases) EXPECT_EQ(list_in_file(value).value(), expected) << value;
}

TEST(ConfigList, RejectsWhatCouldBeReadInTwoWays) {
  for (const char* value : {"eve; mallory", "eve ; left", "eve;mallory", "eve\uFF0Cmallory", "ops #old, analysts",
                            "ops# old, analysts", "ops, #analysts, interns", "eve // left", "'eve', 'mallory'",
                            "'eve, mallory'", "\u201Ceve\u201D", "[eve, mallory]", R"(["eve"])", R"("eve" "mallory")",
                            R"("eve, mallory)", "eve (left, mallory", "CN=Admins,OU=Groups,DC=bank"}) {
    const auto read = list_in_file(value);
    ASSERT_FALSE(read) << value;
    EXPECT_TRUE(read.error().text.starts_with("f:2: [a] key has ")) << read.error().text;
  }
}

TEST(ConfigList, QuotesMayEncloseAWholeListOfPlainItems) {
  EXPECT_EQ(list_in_file(R"("read, send")", ListItems::plain).value(), (ListTexts{"read", "send"}));
  EXPECT_EQ(list_in_file(R"("a # b")", ListItems::plain).value(), ListTexts{"a # b"});
}

TEST(ConfigList, ValuesMayBeEmpty) { EXPECT_EQ(list_in_file("a,", ListItems::values).value(), (ListTexts{"a", ""})); }

TEST(ConfigList, ReadsBackWhatItWrites) {
  const ListTexts items{"ca/My App", "Acme, Inc./pay", "cn=a", "dc=b", "say \"a\"", "'a", "b'", "#a", "a;b", "a\\"};
  EXPECT_EQ(list_in_file(list_text(items)).value(), items);
  for (const std::string& item : items) EXPECT_EQ(list_in_file(list_text({&item, 1})).value(), ListTexts{item});
  EXPECT_EQ(list_text(ListTexts{"ca/My App", "[::1]:80"}), "ca/My App, [::1]:80");
}

}  // namespace
}  // namespace hanse
