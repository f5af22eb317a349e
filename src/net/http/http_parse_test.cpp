// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/http/http_parse.hpp"

#include <gtest/gtest.h>

namespace hanse::net {
namespace {

constexpr std::string_view kChunked =
    "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n";

// What the parser leaves is shown again, with more behind it, as a connection does.
TEST(HttpParse, AChunkedBodyMayComeInAnyThreePieces) {
  for (std::size_t first = 1; first < kChunked.size(); ++first)
    for (std::size_t second = first + 1; second < kChunked.size(); ++second) {
      HttpRequestParser parser({});
      std::size_t begin = 0;
      for (const std::size_t end : {first, second, kChunked.size()}) {
        const auto used = parser.put(kChunked.substr(begin, end - begin));
        ASSERT_TRUE(used) << first << ' ' << second;
        begin += *used;
      }
      ASSERT_TRUE(parser.done()) << first << ' ' << second;
      EXPECT_EQ(parser.take().body, "abcde");
    }
}

TEST(HttpParse, TheAnswerFollowsInterimResponses) {
  constexpr std::string_view kAnswer =
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: "
      "2\r\n\r\nok";
  for (std::size_t first = 1; first < kAnswer.size(); ++first) {
    HttpResponseParser parser({});
    const auto begun = parser.put(kAnswer.substr(0, first));
    ASSERT_TRUE(begun) << first;
    ASSERT_FALSE(parser.done()) << first;
    ASSERT_TRUE(parser.put(kAnswer.substr(*begun))) << first;
    ASSERT_TRUE(parser.done()) << first;
    const HttpResponse answer = parser.take();
    EXPECT_EQ(answer.status, 200);
    EXPECT_EQ(answer.body, "ok");
    EXPECT_TRUE(answer.fields.size() <= 1) << "fields of an interim response";
  }
}

}  // namespace
}  // namespace hanse::net
