// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The connection that waits for a piece of work. A server creates one for each connection, and makes it the context of
// the thread that handles a request. A scheduler uses it to serve clients in turn, and to drop work that nobody awaits.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

namespace hanse {

// Any thread may use it.
class Requester {
 public:
  explicit Requester(std::string client) : client_(std::move(client)) {}

  const std::string& client() const { return client_; }  // Connections of one client, such as an address, share turns.
  void leave() { leaves_at_ = Clock::time_point::min(); }
  void leave_after(std::chrono::milliseconds delay) { leaves_at_ = std::min(leaves_at_.load(), Clock::now() + delay); }
  bool has_left() const { return leaves_at_.load() != Clock::time_point::max() && leaves_at_.load() <= Clock::now(); }

 private:
  using Clock = std::chrono::steady_clock;
  const std::string client_;
  std::atomic<Clock::time_point> leaves_at_ = Clock::time_point::max();
};
using RequesterPtr = std::shared_ptr<Requester>;  // Owners: the connection, and the work that is queued for it.

// Sets the requester of this thread until the scope ends. Work that serves several clients must have none.
class RequesterScope {
 public:
  explicit RequesterScope(RequesterPtr requester) : outer_(std::exchange(current_, std::move(requester))) {}
  ~RequesterScope() { current_ = std::move(outer_); }
  RequesterScope(const RequesterScope&) = delete;
  RequesterScope& operator=(const RequesterScope&) = delete;

  static const RequesterPtr& current() { return current_; }
  static bool has_left() { return current_ && current_->has_left(); }

 private:
  static inline thread_local RequesterPtr current_;
  RequesterPtr outer_;
};

}  // namespace hanse
