// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/crud_json.hpp"

#include <gtest/gtest.h>

namespace hanse::precompiled::fisco2 {
namespace {

TEST(Fisco2Json, DecodesEntries) {
  const std::pair<std::string_view, Entry> cases[] = {
      {"{}", {}},
      {" null\n", {}},
      {R"({"b":"2", "a" : "1"})", {{"a", "1"}, {"b", "2"}}},
      {R"({"a":"1","a":"2"})", {{"a", "2"}}},
      {R"({"a": -12,"b":true,"c":null})", {{"a", "-12"}, {"b", "true"}, {"c", ""}}},
      {R"({"a":" \"\\\/\b\f\n\r\t "})", {{"a", " \"\\/\b\f\n\r\t "}}},
      {R"({"a":"\u0041\u00e9\u4E2d\ud83d\ude00"})", {{"a", "A\xc3\xa9\xe4\xb8\xad\xf0\x9f\x98\x80"}}},
  };
  for (const auto& [json, entry] : cases) EXPECT_TRUE(decode_entry(json) == entry) << json;
}

TEST(Fisco2Json, RejectsInvalidEntries) {
  for (const std::string_view json :
       {"", "[]", "{", "{} x", R"({"a"})", R"({"a":})", R"({"a":"1",})", R"({"a":"1)", R"({"a":1.5})", R"({"a":-})",
        R"({"a":{}})", R"({a:"1"})", R"({"a":"\x"})", R"({"a":"\)", R"({"a":"\u12"})", R"({"a":"\ud83d"})",
        R"({"a":"\ude00"})", R"({"a":"\ud83d\u0041"})"})
    EXPECT_FALSE(decode_entry(json)) << json;
}

TEST(Fisco2Json, BoundsTheNumberOfMembers) {
  std::string json = R"({"a":1)";
  for (std::size_t count = 1; count < kJsonMembersMax; ++count) json += R"(,"a":1)";
  EXPECT_TRUE(decode_entry(json + "}"));
  EXPECT_FALSE(decode_entry(json + R"(,"a":1})"));
}

TEST(Fisco2Json, DecodesConditions) {
  using C = Comparison;
  const std::pair<std::string_view, Condition> cases[] = {
      {"{}", {}},
      {R"({"a":{"eq":"x"}})", {.ranges = {{"a", {C::eq, "x"}, {C::eq, "x"}}}}},
      {R"({"a":{"ne":"x"}})", {.ranges = {{"a", {C::ne, "x"}, {C::ne, "x"}}}}},
      {R"({"b":{"le":"9"},"a":{"gt":1}})", {.ranges = {{"a", {C::gt, "1"}, {}}, {"b", {}, {C::le, "9"}}}}},
      {R"({"a":{"lt":"9","ge":"1"}})", {.ranges = {{"a", {C::ge, "1"}, {C::lt, "9"}}}}},
      {R"({"limit":{"limit":"2, 5"}})", {.offset = 2, .count = 5}},
      {R"({"limit":{"limit":"0,0"}})", {.count = 0}},
      {R"({"limit":{"limit":"1,-1"}})", {}},
  };
  for (const auto& [json, condition] : cases) EXPECT_TRUE(decode_condition(json) == condition) << json;
}

TEST(Fisco2Json, TellsAnUnknownOperatorFromInvalidJson) {
  const std::pair<std::string_view, Code> cases[] = {{R"({"a":{"like":"x"}})", Code::not_supported},
                                                     {R"({"a":"x"})", Code::bad_encoding},
                                                     {R"({"a":{"eq":{}}})", Code::bad_encoding},
                                                     {R"({"limit":{"limit":"5"}})", Code::bad_encoding},
                                                     {R"({"limit":{"limit":"a,b"}})", Code::bad_encoding}};
  for (const auto& [json, code] : cases) {
    const auto condition = decode_condition(json);
    ASSERT_FALSE(condition) << json;
    EXPECT_EQ(condition.error().code, code) << json;
  }
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
