// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/couchdb_value.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

// Fabric 2.5.16 with CouchDB 3.3.1 returns these results; see tests/e2e/fabric-migration/couchdb.mjs.
TEST(CouchDbValue, IsReencodedAsByFabric) {
  const std::pair<std::string, std::string> cases[] = {
      {R"( { "b" : [ 1 , { "z" : null , "_id" : true } , [ ] ] , "a" : { } } )",
       R"({"a":{},"b":[1,{"_id":true,"z":null},[]]})"},
      {R"({"é":1,"a":2,"B":3,"":4,"😀":5,"\uff5e":6})", R"({"":4,"B":3,"a":2,"é":1,"～":6,"😀":5})"},
      {R"({"a":{"x":1},"\u0061":{"y":2}})", R"({"a":{"y":2}})"},
      {R"({"<":"a&b>\/\u00e9\u2028\u2029"})", R"({"\u003c":"a\u0026b\u003e/é\u2028\u2029"})"},
      {R"({"a":"\u0008\u000C\u000a\r\t\u0000\u001F\u007f\"\\"})",
       "{\"a\":\"\\b\\f\\n\\r\\t\\u0000\\u001f\x7f\\\"\\\\\"}"},
      {R"({"a":"\ud83d\ude00 \ud83d \ude00 \ud83d\ud83d\ude00 \ud83d\u0041 \\ud83d"})",
       "{\"a\":\"😀 \ufffd \ufffd \ufffd😀 \ufffdA \\\\ud83d\"}"},
      {"{\"a\":\"\xff \xc0\x80 \xed\xa0\x80 \xf0\x9f\x98\"}",
       "{\"a\":\"\ufffd \ufffd\ufffd \ufffd\ufffd\ufffd \ufffd\ufffd\ufffd\"}"},
      {"{\"\xff\":1,\"\xfe\":2}", "{\"\ufffd\":2}"},
      {R"({"a":[1.10,5.0,1E2,-0,-0.0,1e-999,-1.5,0.000001,0.0000001,1.5e-7]})",
       R"({"a":[1.1,5,100,0,0,0,-1.5,0.000001,1e-7,1.5e-7]})"},
      {R"({"a":[9007199254740993,9223372036854775807,123456789012345678901,1e20,1e21,1e23]})",
       R"({"a":[9007199254740992,9223372036854776000,123456789012345680000,100000000000000000000,1e+21,1e+23]})"},
      {R"({"a":[1.7976931348623157e308,5e-324,-5e-324,1.5e-323,3e-310]})",
       R"({"a":[1.7976931348623157e+308,0.0,0.0,1.5e-323,3e-310]})"}};
  for (const auto& [written, read] : cases) EXPECT_EQ(couchdb_value(written), read);
}

TEST(CouchDbValue, IsUnchangedUnlessGoDecodesAnObject) {
  const std::string with_zero_byte("{ }\0", 4);
  const std::vector<std::string> others{"",      "null",    "1.10",         "[ 1.10 ]",
                                        "\"<\"", "{ } { }", with_zero_byte, "\ufeff{ }"};
  const std::vector<std::string> malformed{
      R"({"a": 1,})",           R"({"a": 01})",   "{\"a\": \"\t\"}", "{\"a\": \"\\\xff\"}",
      R"({"a": "\ud83d\ud8"})", R"({"a": "\ud8)", "{ \xff}"};
  const std::vector<std::string> overflowing{R"({"a": 1e999})", R"({"a": 1e999, "a": 1})"};
  for (const auto& values : {others, malformed, overflowing})
    for (const std::string& value : values) {
      EXPECT_FALSE(reencode_as_couchdb(value)) << value;
      EXPECT_EQ(couchdb_value(value), value);
    }
}

TEST(CouchDbValue, HasOnlyTheSelectedFields) {
  EXPECT_EQ(select_couchdb_fields(R"({"b":5e-324,"c":1,"a":"<"})", {"b", "a", "_id"}), R"({"a":"\u003c","b":0.0})");
  EXPECT_EQ(select_couchdb_fields("binary", {"a"}), "{}");
  EXPECT_EQ(select_couchdb_fields("binary", {"a", "_attachments"}), "binary");
}

TEST(CouchDbValue, MayBeAsDeepAsGoAllows) {
  const auto nested = [](std::size_t depth) { return std::string(depth, '[') + std::string(depth, ']') + "}"; };
  EXPECT_EQ(couchdb_value(R"({ "a":)" + nested(9'999)), R"({"a":)" + nested(9'999));
  EXPECT_FALSE(reencode_as_couchdb(R"({ "a":)" + nested(10'000)));
}

}  // namespace
}  // namespace hanse::fabric
