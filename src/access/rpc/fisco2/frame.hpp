// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The frames of the Channel protocol of FISCO BCOS 2.x (docs/internals/wire/sdk.md). A response repeats the ID of its
// request.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::rpc::fisco2 {

enum class FrameType : std::uint16_t {
  rpc = 0x12,
  heartbeat = 0x13,
  handshake = 0x14,
  event_subscribe = 0x15,
  event_unsubscribe = 0x16,
  amop_request = 0x30,
  amop_response = 0x31,
  topics = 0x32,
  amop_broadcast = 0x35,
  verify_subscriber = 0x37,
  subscriber_verified = 0x38,
  receipt = 0x1000,
  block_number = 0x1001,
  events = 0x1002,
};

inline constexpr std::size_t kIdSize = 32, kTopicBytesMax = 254;
inline constexpr std::string_view kNoId = "00000000000000000000000000000000";

// Views borrow from the encoding.
struct Frame {
  FrameType type = FrameType::rpc;  // May be a number that the list lacks.
  std::string_view id = kNoId;
  std::int32_t result = 0;
  std::string_view body;
};
Result<Frame> decode_frame(std::string_view bytes);  // Errors: bad_frame.
std::string encode(const Frame& frame);

// The body of the frames that concern a topic. Event requests have an empty topic.
struct TopicBody {
  std::string_view topic, data;
};
Result<TopicBody> decode_topic_body(std::string_view body);  // Errors: bad_frame.
std::string encode(const TopicBody& body);

}  // namespace hanse::rpc::fisco2
