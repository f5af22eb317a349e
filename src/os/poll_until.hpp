// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Waits for a condition that nothing signals, such as the state of another process. It blocks the calling thread.
#pragma once

#include <chrono>
#include <thread>

namespace hanse {

inline constexpr std::chrono::milliseconds kDefaultPollInterval{20};

// Calls `condition` until it returns true, and sleeps for `interval` between calls. Returns false if the condition is
// still false at the deadline. The condition is called at least once, even if the deadline has passed.
bool poll_until(std::chrono::steady_clock::time_point deadline, const auto& condition,
                std::chrono::milliseconds interval = kDefaultPollInterval) {
  while (!condition()) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    std::this_thread::sleep_for(interval);
  }
  return true;
}

// Does the same, with a deadline that is `timeout` from now.
bool poll_until(std::chrono::milliseconds timeout, const auto& condition,
                std::chrono::milliseconds interval = kDefaultPollInterval) {
  return poll_until(std::chrono::steady_clock::now() + timeout, condition, interval);
}

}  // namespace hanse
