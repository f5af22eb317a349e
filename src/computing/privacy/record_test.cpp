// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/record.hpp"

#include <gtest/gtest.h>

namespace hanse::privacy {
namespace {

TEST(Record, Base64IsThatOfRfc4648) {
  for (const auto& [plain, text] : {std::pair{"", ""}, {"f", "Zg=="}, {"fo", "Zm8="}, {"foobar", "Zm9vYmFy"}}) {
    EXPECT_EQ(to_base64(plain), text);
    EXPECT_EQ(from_base64(text, "it", 8).value(), plain);
  }
  EXPECT_EQ(from_base64("Zg", "it", 8).value(), "f");
  for (const char* wrong : {"Z", "Zh==", "Zg===", "Zg==Zg==", "Zm9v\n", "Zm9vYmFyYmFy"})
    EXPECT_FALSE(from_base64(wrong, "it", 8)) << wrong;
}

TEST(Record, HasEachNameOnceAndNothingAfterIt) {
  const auto read = [](std::string_view json) { return decode_record(to_base64(json), "it", 100); };
  EXPECT_EQ(read(" {\r\n \"a\" : \"x\", \"n\":12 }\n").value(), (Record{{"a", "x"}, {"n", "12"}}));
  for (const char* wrong : {R"({"a":"1","a":"2"})", R"({"\u0061":"1"})", R"({"a":"1"}{})", R"({"a":["1"]})",
                            R"({"a":"1",})", R"({"a":"1")", R"({"a":"1)"})
    EXPECT_FALSE(read(wrong)) << wrong;
}

}  // namespace
}  // namespace hanse::privacy
