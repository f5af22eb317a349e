// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/json_rows.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace hanse::precompiled::fisco2 {
namespace {

TEST(JsonRows, SeparatesRowsAndCountsTheirSize) {
  JsonRows json;
  EXPECT_EQ(json.size(), 1u);
  json.add({{"a", "1"}, {"b", ""}});
  json.add({{"a", ":"}, {"b", "{"}});
  EXPECT_EQ(json.size(), 35u);
  EXPECT_EQ(json.finish(), R"([{"a":"1","b":""},{"a":":","b":"{"}])");
  EXPECT_EQ(JsonRows().finish(), "[]");
}

TEST(JsonRows, EscapesAsReleasedGroupsDo) {
  const std::pair<std::string, std::string> cases[] = {
      {"\"\\/", R"(\"\\/)"},
      {std::string("\n\r\t\b\f\0\x1f", 7), R"(\n\r\t\u0008\u000c\u0000\u001f)"},
      {"\x7f\u00e9\u2028\U0001f600", "\x7f\u00e9\u2028\U0001f600"},
      {"\xc0\x80", "\ufffd\ufffd"},
      {"\xed\xa0\x80", "\ufffd\ufffd\ufffd"},
      {"\xf4\x90\x80\x80", "\ufffd\ufffd\ufffd\ufffd"},
      {"\xe2\x82", "\ufffd\ufffd"},
  };
  for (const auto& [value, escaped] : cases) {
    JsonRows json;
    json.add({{"v", value}});
    EXPECT_EQ(json.finish(), "[{\"v\":\"" + escaped + "\"}]");
  }
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
