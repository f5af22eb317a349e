// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Detects that checking transactions is the node's bottleneck: for some tens of milliseconds, admission has spent more
// than half of its time on large batches, which form only when transactions queue. Times come from the steady clock.
#pragma once

#include <algorithm>

#include "protocol/types.hpp"

namespace hanse::node {

class Saturation {
 public:
  void note_batch(std::size_t tx_count, TimeMs begin_ms, TimeMs end_ms) {
    const TimeMs busy_from_ms = tx_count >= kLargeCount ? begin_ms : end_ms;
    surplus_ms_ = std::max<TimeMs>(surplus_ms_ - (busy_from_ms - noted_ms_), 0);
    surplus_ms_ = std::min(surplus_ms_ + (end_ms - busy_from_ms), 2 * kSaturatedMs);
    noted_ms_ = end_ms;
  }
  bool is_saturated() const { return surplus_ms_ >= kSaturatedMs; }

 private:
  static constexpr std::size_t kLargeCount = 16;
  static constexpr TimeMs kSaturatedMs = 20;

  TimeMs surplus_ms_ = 0;  // The time spent on large batches minus all other time.
  TimeMs noted_ms_ = 0;
};

}  // namespace hanse::node
