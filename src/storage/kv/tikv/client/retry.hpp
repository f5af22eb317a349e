// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether and when a call of the cluster is tried again. The code of the error selects the policy:
//
//   bad_config, not_found   Waiting does not help, so the call fails immediately.
//   unreachable, refused    No server can be reached, or a disk is full. The call is retried for a few seconds.
//   any other               The cluster is expected to recover, so the call is retried until the timeout.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "base/error.hpp"

namespace hanse::kv::tikv {

class Retry {
 public:
  using Time = std::chrono::steady_clock::time_point;
  using Duration = std::chrono::milliseconds;

  Retry(Duration timeout, Time now) : timeout_(timeout), deadline_(now + timeout) {}

  // Returns when to stop waiting for an attempt that starts now. This leaves time for further attempts.
  Time attempt_deadline(Time now) const { return std::min(deadline_, now + std::max(timeout_ / 3, kAttemptMin)); }

  // Restarts the timeout, so that a call never fails merely because it is large.
  void on_progress(Time now) { *this = Retry(timeout_, now); }

  // Returns how long to wait before the next attempt, or nothing to give up. `requested` is a busy server's back-off.
  std::optional<Duration> on_failure(const Error& error, Duration requested, Time now) {
    if (error.code == Code::bad_config || error.code == Code::not_found) return std::nullopt;
    const bool is_hopeless = error.code == Code::unreachable || error.code == Code::refused;
    gives_up_at_ = is_hopeless ? std::min(gives_up_at_, now + kHopelessMax) : deadline_;
    const bool is_busy = requested > Duration();
    pause_ = std::max(requested, std::min(2 * pause_, is_busy ? kBusyPauseMax : kPauseMax));
    if (now + pause_ >= gives_up_at_) return std::nullopt;
    return pause_;
  }

 private:
  static constexpr Duration kAttemptMin{1'000}, kPauseMax{250}, kBusyPauseMax{2'000}, kHopelessMax{3'000};

  Duration timeout_;
  Time deadline_;
  Duration pause_{1};
  Time gives_up_at_ = deadline_;
};

}  // namespace hanse::kv::tikv
