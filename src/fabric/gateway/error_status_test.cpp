// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/gateway/error_status.hpp"

#include <gtest/gtest.h>

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

std::vector<std::string> sent_messages(const std::string& message, std::size_t peer_count, std::size_t bytes_max) {
  const std::vector<ErrorDetail> details(peer_count, {"peer:7051", "Org1MSP", message});
  const net::GrpcStatus status = error_status(net::GrpcCode::aborted, "failed", details, bytes_max);
  EXPECT_LE(net::encoded_size(status), bytes_max);
  const RpcStatus sent = decode<RpcStatus>(status.details).value();
  std::vector<std::string> messages;
  messages.reserve(sent.details.size());
  for (const AnyMessage& one : sent.details) messages.push_back(decode<ErrorDetail>(one.value).value().message);
  return messages;
}

TEST(ErrorStatus, KeepsMessagesThatFit) {
  const std::string message(5000, 'x');
  EXPECT_EQ(sent_messages(message, 1, 7800), std::vector(1, message));
  EXPECT_EQ(sent_messages(message, 8, 59'000), std::vector(8, message));
}

TEST(ErrorStatus, TruncatesBetweenCharactersAndSaysSo) {
  std::string message;
  for (int i = 0; i < 5000; ++i) message += "€";
  for (std::size_t bytes_max = 7800; bytes_max < 7830; ++bytes_max)
    EXPECT_TRUE(sent_messages(message, 2, bytes_max).at(1).ends_with("€... [truncated from 15000 bytes]"));
}

TEST(ErrorStatus, KeepsSomeDetailsOfManyPeers) {
  EXPECT_GT(sent_messages(std::string(5000, 'x'), 200, 7800).size(), 10u);
}

TEST(ErrorStatus, EscapesInvalidUtf8) { EXPECT_TRUE(is_utf8(sent_messages("a\xff", 1, 7800).at(0))); }

}  // namespace
}  // namespace hanse::fabric
