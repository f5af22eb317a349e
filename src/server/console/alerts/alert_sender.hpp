// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Delivers alerts to receivers. Each receiver has its own AlertQueue and at most one message in flight, on
// its own thread, so an unresponsive receiver delays no other. One thread calls update().
#pragma once

#include <memory>
#include <span>

#include "server/console/alerts/alerts.hpp"
#include "server/console/alerts/notify.hpp"

namespace hanse::console {

// The alerts that one receiver has not accepted yet, and when to send the next message. Failed messages are retried
// without limit. Per finding the queue keeps only the latest start and the end after it, so flapping does not fill it.
class AlertQueue {
 public:
  static constexpr std::size_t kSizeMax = 1000;  // Beyond it the newest warnings are dropped, then the newest errors.

  void add(const Alert& change);
  // Errors come first; the start of an alert always precedes its end.
  std::span<const Alert> waiting() const { return waiting_; }
  bool is_due(TimeMs now_ms) const { return !waiting_.empty() && in_flight_.empty() && now_ms >= next_send_ms_; }

  // Marks the first `count` waiting alerts as being sent. One of the next two functions must follow.
  void start_sending(std::size_t count);
  void mark_delivered(TimeMs next_send_ms);
  void mark_failed(TimeMs now_ms);

 private:
  std::vector<Alert> waiting_, in_flight_;
  TimeMs next_send_ms_ = 0;
  std::size_t failures_ = 0;  // since the last delivery
};

class AlertSender {
 public:
  struct Subscription {
    Receiver receiver;
    bool errors_only = false;
  };
  using Subscriptions = std::map<std::string, Subscription>;  // by the receiver's name

  explicit AlertSender(std::string node_name);
  ~AlertSender();  // Cancels the messages in flight and drops the queues.

  // Queues `changes`, starts the messages that are due, and forgets receivers that are no longer listed. Returns the
  // outcome of each message that has ended since the last call, by the receiver's name.
  std::map<std::string, Result<void>> update(const Subscriptions& subscriptions, std::span<const Alert> changes,
                                             TimeMs wall_time_ms);

 private:
  struct Channel;
  const std::string node_name_;
  std::map<std::string, std::unique_ptr<Channel>> channels_;
};

}  // namespace hanse::console
