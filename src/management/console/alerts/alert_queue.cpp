// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/alerts/alert_queue.hpp"

#include <algorithm>
#include <utility>

namespace hanse::console {

void AlertQueue::add(const Alert& change) {
  if (change.is_raised)
    std::erase_if(waiting_, [&](const Alert& earlier) { return earlier.finding.key == change.finding.key; });
  waiting_.push_back(change);
  std::ranges::stable_partition(waiting_, [](const Alert& alert) { return alert.finding.is_error; });
  if (waiting_.size() > kSizeMax) waiting_.pop_back();
}

void AlertQueue::start_sending(std::size_t count) {
  const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(count);
  in_flight_.assign(waiting_.begin(), end);
  waiting_.erase(waiting_.begin(), end);
}

void AlertQueue::mark_delivered(TimeMs next_send_ms) {
  in_flight_.clear();
  failures_ = 0;
  next_send_ms_ = next_send_ms;
}

void AlertQueue::mark_failed(TimeMs now_ms) {
  constexpr std::array<TimeMs, 3> kRetryAfterMs{3'000, 15'000, 30'000};
  const std::vector<Alert> newer = std::exchange(waiting_, std::exchange(in_flight_, {}));
  for (const Alert& change : newer) add(change);
  next_send_ms_ = now_ms + kRetryAfterMs[std::min(failures_, kRetryAfterMs.size() - 1)];
  ++failures_;
}

}  // namespace hanse::console
