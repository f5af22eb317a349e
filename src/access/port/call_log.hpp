// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records the calls between a site's processes in a histogram. It logs calls that were slow, failed inside the site or
// were marked by the client, and at debug level all calls. It is thread-safe.
#pragma once

#include <chrono>

#include "access/port/channel.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"

namespace hanse::port {

// Returns true for errors that the site caused, not the client.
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
  std::mutex mutex_;  // Guards the next two members.
  Clock::time_point second_began_;
  std::size_t line_count_ = 0;
};

}  // namespace hanse::port
