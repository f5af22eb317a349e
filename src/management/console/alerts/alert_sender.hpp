// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Delivers alerts to receivers. Each receiver has its own queue (alert_queue.hpp) and at most one message in flight, on
// its own thread, so an unresponsive receiver delays no other. One thread calls update().
#pragma once

#include <memory>

#include "management/console/alerts/notify.hpp"

namespace hanse::console {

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
