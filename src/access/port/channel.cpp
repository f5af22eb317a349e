// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/channel.hpp"

#include "codec/tars.hpp"

namespace hanse::port {
namespace {

struct EncodedError : Error {
  static void fields(auto& self, auto&& field) {
    field(0, tars::required(self.code));
    field(1, tars::required(self.text));
    field(2, self.cause);
    field(3, self.block_number);
  }
};

std::unexpected<Error> link_is_busy() {
  return fail(Code::rate_limited, "the link between the node and its service is overloaded; retry later");
}

std::unexpected<Error> too_long(std::size_t bytes) {
  return fail(Code::too_large, "a message of {} bytes exceeds the {}-byte limit between a node and its services", bytes,
              kBodyBytesMax);
}

}  // namespace

void Channel::call(Head head, SharedBytes body, TimeMs timeout_ms, RawReply reply, Delivery delivery) {
  const std::size_t bytes = body->size();
  if (bytes > kBodyBytesMax) return reply(too_long(bytes));
  std::unique_lock lock(mutex_);
  head.kind = FrameKind::call;
  head.sequence = ++last_sequence_;
  if (const RequesterPtr& requester = RequesterScope::current(); requester && write_) {
    head.requester = own_requesters_.try_emplace(requester, head.sequence).first->second;
    head.client = requester->client();
  }
  const bool has_room = pending_.size() < kCallsMax && pending_bytes_ + bytes <= kCallBytesMax;
  if (write_ && has_room && write_(tars::encode(head), std::move(body), delivery)) {
    pending_.emplace(head.sequence, Pending{now_ms_ + timeout_ms, bytes, std::move(reply)});
    pending_bytes_ += bytes;
    next_deadline_ms_ = std::min(next_deadline_ms_, now_ms_ + timeout_ms);
    return;
  }
  auto refusal = write_ ? link_is_busy() : fail(Code::unreachable, "{}", closed_because_);
  lock.unlock();
  reply(std::move(refusal));
}

bool Channel::write(const Head& head, SharedBytes body, Delivery delivery) {
  const Bytes encoded = tars::encode(head);
  const std::lock_guard lock(mutex_);
  return write_ && body->size() <= kBodyBytesMax && write_(encoded, std::move(body), delivery);
}

Result<void> Channel::receive(BytesView encoded_head, Bytes body, const Serve& serve) {
  const auto head = TRY(tars::decode<Head>(encoded_head));
  if (!head.id.text.empty() && !is_call_id(head.id.text)) return fail(Code::bad_frame, "malformed call ID");
  switch (head.kind) {
    case FrameKind::notice:
      serve(head, body, {});
      break;
    case FrameKind::call:
      serve_call(head, body, serve);
      break;
    case FrameKind::reply:
      if (RawReply reply = take(head.sequence)) reply(EncodedReply{std::move(body), head.number});
      break;
    case FrameKind::error: {
      auto error = TRY(tars::decode<EncodedError>(body));
      if (RawReply reply = take(head.sequence)) reply(std::unexpected(Error(std::move(error))));
      break;
    }
    case FrameKind::requester_left: {
      const std::lock_guard lock(mutex_);
      if (const auto left = served_requesters_.extract(head.requester)) left.mapped()->leave();
      break;
    }
  }
  return {};  // Frame kinds from newer versions are ignored.
}

RequesterPtr Channel::served_requester(const Head& head) {
  constexpr std::size_t kClientBytesMax = 64;
  if (head.requester == 0) return nullptr;
  const std::lock_guard lock(mutex_);
  if (served_requesters_.size() >= kCallsMax && !served_requesters_.contains(head.requester)) return nullptr;
  RequesterPtr& requester = served_requesters_[head.requester];
  if (!requester) requester = std::make_shared<Requester>(head.client.substr(0, kClientBytesMax));
  return requester;
}

void Channel::report_requesters_that_left() {
  std::erase_if(own_requesters_, [this](const auto& one) {
    if (!one.first->has_left()) return false;
    const Head head{.kind = FrameKind::requester_left, .requester = one.second};
    if (write_) write_(tars::encode(head), std::make_shared<const Bytes>(), {.is_ordered = true});  // after its calls
    return true;
  });
}

RawReply Channel::take(std::uint64_t sequence) {
  const std::lock_guard lock(mutex_);
  auto found = pending_.extract(sequence);
  if (!found) return {};
  pending_bytes_ -= found.mapped().bytes;
  return std::move(found.mapped().reply);
}

void Channel::serve_call(const Head& head, BytesView body, const Serve& serve) {
  if (served_ >= kCallsMax || served_bytes_ + body.size() > kCallBytesMax) return answer(head.sequence, link_is_busy());
  ++served_;
  served_bytes_ += body.size();
  const RequesterScope scope(served_requester(head));
  serve(head, body,
        [self = shared_from_this(), sequence = head.sequence, bytes = body.size()](Result<EncodedReply> result) {
          --self->served_;
          self->served_bytes_ -= bytes;
          self->answer(sequence, std::move(result));
        });
}

// If the reply does not fit in the send queue, a short error is sent instead.
void Channel::answer(std::uint64_t sequence, Result<EncodedReply> result) {
  if (result) {
    const std::size_t bytes = result->body.size();
    const Head head{.kind = FrameKind::reply, .sequence = sequence, .number = result->number};
    if (write(head, std::make_shared<const Bytes>(std::move(result->body)), {.may_drop = true})) return;
    result = bytes > kBodyBytesMax ? too_long(bytes) : link_is_busy();
  }
  const EncodedError error{std::move(result.error())};
  write({.kind = FrameKind::error, .sequence = sequence}, std::make_shared<const Bytes>(tars::encode(error)), {});
}

void Channel::advance(TimeMs passed_ms) {
  std::vector<std::uint64_t> late;
  {
    const std::lock_guard lock(mutex_);
    now_ms_ += passed_ms;
    report_requesters_that_left();
    if (now_ms_ < next_deadline_ms_) return;
    next_deadline_ms_ = std::numeric_limits<TimeMs>::max();
    for (const auto& [sequence, call] : pending_) {
      if (call.deadline_ms <= now_ms_) late.push_back(sequence);
      else next_deadline_ms_ = std::min(next_deadline_ms_, call.deadline_ms);
    }
  }
  for (const std::uint64_t sequence : late)
    if (RawReply reply = take(sequence)) reply(fail(Code::timeout, "the node did not respond in time"));
}

void Channel::close(const std::string& why) {
  std::unique_lock lock(mutex_);
  if (!write_) return;
  write_ = nullptr;
  closed_because_ = why;
  for (const auto& [id, requester] : std::exchange(served_requesters_, {})) requester->leave();
  auto ended = std::exchange(pending_, {});
  lock.unlock();
  for (auto& [sequence, call] : ended) call.reply(fail(Code::unreachable, "{}", why));
}

std::size_t Channel::call_count() const {
  const std::lock_guard lock(mutex_);
  return pending_.size() + served_;
}

}  // namespace hanse::port
