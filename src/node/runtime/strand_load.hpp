// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a strand's next task may run on the thread that wakes the strand. Work adds to a balance and idle
// time pays it off, so a burst of short tasks stays inline. A long task, or a strand that is busy for more than half of
// the time, moves the next task to the strand's own thread.
#pragma once

#include <algorithm>
#include <chrono>

namespace hanse::node {

class StrandLoad {
 public:
  using Clock = std::chrono::steady_clock;

  void add(Clock::time_point begin, Clock::time_point end) {
    balance_ = std::clamp(balance_ - (begin - last_end_), Clock::duration::zero(), kBalanceMax) + (end - begin);
    last_end_ = end;
  }
  bool is_light() const { return balance_ < kLightMax; }

 private:
  static constexpr Clock::duration kLightMax = std::chrono::milliseconds(1), kBalanceMax = 4 * kLightMax;

  Clock::duration balance_{};
  Clock::time_point last_end_;
};

}  // namespace hanse::node
