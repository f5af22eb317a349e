// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/ask_test_node.hpp"
#include "access/rpc/fisco2/session.hpp"
#include "base/fuzz_target.hpp"
#include "net/websocket/length_prefix.hpp"

namespace hanse::rpc::fisco2 {
namespace {

struct FuzzedNode : Asked {
  FuzzedNode() {
    GroupEndpoint endpoint = group();
    endpoint.group_id = "1";
    const auto groups = native_facade(config, {endpoint}, amop, metrics).groups;
    service = facade(config, groups, amop, metrics, [this](auto task, auto delay) {
                if (delay < std::chrono::seconds(1) || ++waits % 4 != 0) task();  // Periodic tasks must end.
              }).service;
  }
  std::shared_ptr<const Service> service;
  mutable std::size_t waits = 0;
};

void check_frame(const std::string& bytes) {
  const auto frame = decode_frame(bytes);
  CHECK(frame);
  if (frame->type == FrameType::rpc || frame->type == FrameType::receipt || frame->type == FrameType::events)
    CHECK(Json::accept(frame->body));
}

FUZZ_TARGET(channel_frame) {
  const std::string_view bytes = as_text(input);
  if (const auto frame = decode_frame(bytes)) CHECK(encode(*frame) == bytes);
  if (const auto body = decode_topic_body(bytes)) CHECK(encode(*body) == bytes);
}

// The bytes of a connection.
FUZZ_TARGET(channel_session, .per_byte = 1'024, .fixed = 4u << 20) {
  static const FuzzedNode node;
  const auto tell = [](const std::string& frame, std::move_only_function<void()> gone) {
    check_frame(frame);
    if (gone) gone();
  };
  Session session(node.service, {tell, [] {}, tell}, "127.0.0.1:5000", nullptr);
  std::string_view rest = as_text(input);
  while (const std::size_t size = net::first_message_size(rest, 1u << 20).value_or(0)) {
    session.receive(rest.substr(0, size), check_frame);
    rest.remove_prefix(size);
  }
}

}  // namespace
}  // namespace hanse::rpc::fisco2
