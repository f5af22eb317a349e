// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sessions without a handshake, whose messages start with their own total length in four big-endian bytes. They share a
// port with HTTP, and otherwise work like WebSocket sessions with binary messages. The client must send heartbeats.
//
// A server with an upgrade check recognises them by the first byte. The check gets a request that describes the client.
// Its target is kLengthPrefixedTarget, which no HTTP request can have, and its body is what has arrived so far.
#pragma once

#include <string_view>

#include "base/result.hpp"

namespace hanse::net {

inline constexpr std::string_view kLengthPrefixedTarget = "length-prefixed session";

// True for lengths below 128 MiB. Neither HTTP nor TLS starts with such a byte.
constexpr bool starts_length_prefix(char first) { return static_cast<unsigned char>(first) < 8; }

// Returns the size of the first message, or 0 if it is incomplete. Errors: bad_frame.
inline Result<std::size_t> first_message_size(std::string_view received, std::size_t size_max) {
  constexpr std::size_t kPrefixSize = 4;
  if (received.size() < kPrefixSize) return 0;
  std::size_t size = 0;
  for (const char byte : received.substr(0, kPrefixSize)) size = size << 8 | static_cast<unsigned char>(byte);
  if (size < kPrefixSize || size > size_max)
    return fail(Code::bad_frame, "invalid frame length {} (limit {})", size, size_max);
  return size <= received.size() ? size : 0;
}

}  // namespace hanse::net
