// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The alerts that one receiver has not accepted yet, and when to send the next message. Failed messages are retried
// without limit. Per finding the queue keeps only the latest start and the end after it, so flapping does not fill it.
#pragma once

#include <span>

#include "management/console/alerts/alerts.hpp"

namespace hanse::console {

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

}  // namespace hanse::console
