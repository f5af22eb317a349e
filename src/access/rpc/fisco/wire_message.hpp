// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages of FISCO BCOS 3 between a node and an SDK over WebSocket (docs/internals/wire/sdk.md). A request carries
// a sequence name that its answer repeats; what a node tells of its own accord has none.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::rpc::fisco {

enum class WireType : std::uint16_t {
  rpc_answer = 0,
  handshake = 0x100,
  block_news = 0x101,
  rpc_request = 0x102,
  group_news = 0x103,
  amop_subscribe = 0x110,
  amop_request = 0x111,
  amop_broadcast = 0x112,
  amop_answer = 0x113,
  event_subscribe = 0x120,
  event_unsubscribe = 0x121,
  event_news = 0x122,
  // Ours: private topics.
  amop_challenge = 0x1a0,
  amop_key = 0x1a1,
  amop_list = 0x1a2,
};

struct WireMessage {
  std::uint16_t version = 0;
  WireType type = WireType::rpc_answer;  // perhaps one that we do not know
  std::int16_t status = 0;
  std::string sequence;
  std::uint16_t extension = 0;
  std::string_view payload;  // borrowed
};

Result<WireMessage> decode_wire(std::string_view bytes);  // bad_frame
std::string encode(const WireMessage& message);           // a sequence of up to 65,535 bytes

// To a request: its sequence and extension come back.
std::string encode_answer(const WireMessage& request, WireType type, std::string_view payload, std::int16_t status = 0);

// Answers one message; dropped: it has no answer.
using MessageReply = std::move_only_function<void(std::string)>;

}  // namespace hanse::rpc::fisco
