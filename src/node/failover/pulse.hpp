// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tells a busy process from a dead one. The pair's strand can be held up for seconds by a large batch or by a database
// that waits for its compactions, and a large message holds up those behind it. So the link's thread sends `Alive`
// for the strand, which stops as soon as the process is frozen or cut off.
//
// A process whose disk or strand hangs must not keep its partner waiting for ever. The pulse therefore also stops once
// the strand has done nothing, and the process has written next to nothing, for `timeout_ms`. Thread-safe.
#pragma once

#include <mutex>

#include "access/site/endpoint.hpp"

namespace hanse::failover {

class Pulse {
 public:
  // `disk_bytes` returns how much the process has written to its disks. It may be unset.
  Pulse(TimeMs timeout_ms, std::function<std::uint64_t()> disk_bytes);

  // Notes that the strand has made progress, and names its copy and the copy's link. A null link stops the pulse.
  void renew(std::shared_ptr<port::Channel> channel, std::uint64_t copy);
  void tick(port::Channel& channel);  // Each link calls this every site::kTickMs.

 private:
  const TimeMs timeout_ms_;
  const std::function<std::uint64_t()> disk_bytes_;
  std::mutex mutex_;
  std::shared_ptr<port::Channel> channel_;  // Shared with the link.
  std::uint64_t copy_ = 0;
  std::uint64_t written_bytes_ = 0;  // When the disk last made progress.
  TimeMs stalled_ms_ = 0;
};

}  // namespace hanse::failover
