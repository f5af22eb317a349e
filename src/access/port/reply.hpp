// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A callback that is invoked exactly once. If it is destroyed uncalled, as in the queues of a stopping node, it replies
// with `unreachable`, or with `timeout` if the thread's requester has left. So never destroy it under a lock that its
// receiver may take.
#pragma once

#include <concepts>
#include <functional>
#include <utility>

#include "base/check.hpp"
#include "base/requester.hpp"
#include "base/result.hpp"

namespace hanse::port {

inline Error abandoned_error() {
  if (!RequesterScope::has_left()) return {Code::unreachable, "the node is stopping"};
  return {Code::timeout, "the query was dropped, because it waited too long or its client closed the connection"};
}

template <class Value>
class OneReply {
 public:
  OneReply() = default;
  template <class Receiver>
    requires(!std::same_as<Receiver, OneReply> && std::invocable<Receiver&, Result<Value>>)
  OneReply(Receiver receiver) : receiver_(std::move(receiver)) {}
  OneReply(OneReply&& other) noexcept : receiver_(std::exchange(other.receiver_, nullptr)) {}
  OneReply& operator=(OneReply&& other) noexcept {
    OneReply replaced(std::move(other));
    receiver_.swap(replaced.receiver_);
    return *this;
  }
  ~OneReply() {
    if (receiver_) abandon();
  }

  explicit operator bool() const { return static_cast<bool>(receiver_); }  // an answer is owed
  void operator()(Result<Value> result) {
    CHECK(receiver_);
    std::exchange(receiver_, nullptr)(std::move(result));
  }

 private:
  [[gnu::cold, gnu::noinline]] void abandon() { (*this)(std::unexpected(abandoned_error())); }

  std::move_only_function<void(Result<Value>)> receiver_;
};

template <class Request>
using ReplyTo = OneReply<typename Request::Reply>;

}  // namespace hanse::port
