// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/frame.hpp"

#include <bit>

#include "base/bytes.hpp"
#include "base/check.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::size_t kTypeAt = 4, kIdAt = 6, kResultAt = kIdAt + kIdSize, kHeaderSize = kResultAt + 4;

std::uint32_t read_number(std::string_view bytes) {
  std::uint32_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<std::uint8_t>(byte);
  return number;
}

void append_number(std::string& out, std::size_t number, int size) {
  while (size-- > 0) out += static_cast<char>(number >> (8 * size));
}

}  // namespace

Result<Frame> decode_frame(std::string_view bytes) {
  if (bytes.size() < kHeaderSize || read_number(bytes.substr(0, kTypeAt)) != bytes.size())
    return fail(Code::bad_frame, "a Channel frame of {} bytes has an incomplete header or a wrong length",
                bytes.size());
  return Frame{.type = std::bit_cast<FrameType>(static_cast<std::uint16_t>(read_number(bytes.substr(kTypeAt, 2)))),
               .id = bytes.substr(kIdAt, kIdSize),
               .result = static_cast<std::int32_t>(read_number(bytes.substr(kResultAt, 4))),
               .body = bytes.substr(kHeaderSize)};
}

std::string encode(const Frame& frame) {
  CHECK(frame.id.size() == kIdSize);
  std::string out;
  out.reserve(kHeaderSize + frame.body.size());
  append_number(out, kHeaderSize + frame.body.size(), 4);
  append_number(out, static_cast<std::uint16_t>(frame.type), 2);
  out += frame.id;
  append_number(out, static_cast<std::uint32_t>(frame.result), 4);
  out += frame.body;
  return out;
}

// The first byte counts itself and the topic.
Result<TopicBody> decode_topic_body(std::string_view body) {
  const std::size_t data_at = read_number(body.substr(0, 1));
  if (data_at == 0 || data_at > body.size()) return fail(Code::bad_frame, "a Channel frame has an incomplete topic");
  return TopicBody{body.substr(1, data_at - 1), body.substr(data_at)};
}

std::string encode(const TopicBody& body) {
  CHECK(body.topic.size() <= kTopicBytesMax);
  return fmt::format("{}{}{}", static_cast<char>(body.topic.size() + 1), body.topic, body.data);
}

}  // namespace hanse::rpc::fisco2
