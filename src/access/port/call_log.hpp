// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an operator sees of the calls between a site's processes: a histogram of all, and a line for each that was slow,
// failed for a cause inside the site, or whose client asked for it. At level debug every call has a line. Any thread.
#pragma once

#include <chrono>

#include "access/port/channel.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"

namespace hanse::port {

// The client is not to blame for these.
constexpr bool is_site_failure(Code code) { return code == Code::unreachable || code == Code::internal; }

class CallLog {
 public:
  using Clock = std::chrono::steady_clock;

  CallLog(Registry& metrics, Log log);  // `metrics` outlives it
  // `peer` is the process at the other end of the call.
  void record(const Head& head, std::string_view peer, Clock::time_point began, const Result<EncodedReply>& result);

 private:
  bool has_room_for_line(Clock::time_point now);

  Histogram& seconds_;
  Counter& failures_;
  const Log log_;
  std::mutex mutex_;  // of the next two
  Clock::time_point second_began_;
  std::size_t line_count_ = 0;
};

}  // namespace hanse::port
