// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls and notices between two processes, in both directions, as frames of bytes (docs/internals/wire/site.md). A
// channel has no socket and no clock: its owner hands it frames and the time, so the simulator runs it as a process
// does.
//
// A call completes exactly once: with its reply, at its deadline or when the channel closes. Late replies are dropped,
// and nothing is retried. A call carries the requester of its thread, and the other side is told when that leaves.
// The channel is thread-safe and never invokes a reply under its lock.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <unordered_map>

#include "access/port/call_id.hpp"
#include "access/port/reply.hpp"
#include "protocol/types.hpp"

namespace hanse::port {

using SharedBytes =
    std::shared_ptr<const Bytes>;  // shared by the link that sends them and a caller that may repeat them

inline constexpr std::size_t kBodyBytesMax = 160u << 20;  // the longest answer is a trace of 128 MiB
inline constexpr std::size_t kCallsMax = 131'072;  // under way in one direction; a node lets 100,000 clients wait
inline constexpr std::size_t kCallBytesMax = 640u << 20;  // of their requests; each façade admits 256 MiB

enum class PortId : std::uint8_t {
  link,
  node,
  health,
  amop,
  to_rpc,
  from_gateway,
  to_gateway,
  to_executor,
  from_executor,
  replication,
};
enum class FrameKind : std::uint8_t { notice, call, reply, error, requester_left };

// How a frame is queued for a slow reader. Ordered frames are sent after all others, in order.
struct Delivery {
  bool is_ordered = false;
  bool may_drop = false;  // If false, a full queue closes the link.
};

struct Head {
  FrameKind kind = FrameKind::notice;
  std::uint64_t sequence = 0;  // of a call, which its reply repeats
  PortId port = PortId::link;
  std::uint16_t request = 0;  // The index in the interface's list of requests.
  std::uint16_t group = 0;    // The index in the node's hello.
  BlockNumber number = 0;     // of a reply: the group's latest block
  CallId id;
  std::uint64_t requester = 0;  // Identifies the connection that waits for a call, within this channel. 0 is none.
  std::string client = {};      // Requester::client()
  static void fields(auto& self, auto&& field) {
    field(1, self.kind), field(2, self.sequence), field(3, self.port), field(4, self.request);
    field(5, self.group), field(6, self.number), field(7, self.id);
    field(8, self.requester);
    field(9, self.client);
  }
};

struct EncodedReply {
  Bytes body;
  BlockNumber number = 0;  // as in Head
};
using RawReply = OneReply<EncodedReply>;
// Serves a call, or a notice, for which `reply` is empty. `body` is valid until it returns.
using Serve = std::function<void(const Head& head, BytesView body, RawReply reply)>;

// Shared by its link and by those who call through it.
class Channel : public std::enable_shared_from_this<Channel> {
 public:
  // Queues a frame without calling back. Returns false if the frame was dropped.
  using Write = std::function<bool(BytesView head, SharedBytes body, Delivery delivery)>;
  explicit Channel(Write write) : write_(std::move(write)) {}

  // Sends a request. The channel itself may fail it with unreachable, timeout, rate_limited or too_large.
  void call(Head head, SharedBytes body, TimeMs timeout_ms, RawReply reply, Delivery delivery = {.may_drop = true});
  void notify(const Head& head, SharedBytes body, Delivery delivery) { write(head, std::move(body), delivery); }

  Result<void> receive(BytesView encoded_head, Bytes body, const Serve& serve);  // after an error the link must end
  void advance(TimeMs passed_ms);                                                // Fails the calls that have timed out.
  void close(const std::string& why);  // ends all calls; `write` is not called once it has returned
  std::size_t call_count() const;      // under way, in both directions

 private:
  struct Pending {
    TimeMs deadline_ms = 0;
    std::size_t bytes = 0;
    RawReply reply;
  };
  bool write(const Head& head, SharedBytes body, Delivery delivery);
  RequesterPtr served_requester(const Head& head);
  void report_requesters_that_left();  // Requires `mutex_`.
  RawReply take(std::uint64_t sequence);
  void serve_call(const Head& head, BytesView body, const Serve& serve);
  void answer(std::uint64_t sequence, Result<EncodedReply> result);

  std::atomic<std::size_t> served_ = 0, served_bytes_ = 0;  // calls of the other side that have no answer yet
  mutable std::mutex mutex_;                                // Guards the members below.
  Write write_;                                             // empty: closed
  std::string closed_because_;
  TimeMs now_ms_ = 0, next_deadline_ms_ = 0;  // from the channel's start
  std::uint64_t last_sequence_ = 0;
  std::unordered_map<std::uint64_t, Pending> pending_;
  std::size_t pending_bytes_ = 0;
  // Both keep a requester until it has left, so they are bounded by the connections of the calling side.
  std::unordered_map<RequesterPtr, std::uint64_t> own_requesters_;
  std::unordered_map<std::uint64_t, RequesterPtr> served_requesters_;
};

}  // namespace hanse::port
