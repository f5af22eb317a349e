// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/pulse.hpp"

#include "node/failover/messages.hpp"

namespace hanse::failover {
namespace {

constexpr std::uint64_t kProgressBytes = 1U << 20;  // More than the logs of a process that hangs.

}  // namespace

Pulse::Pulse(TimeMs timeout_ms, std::function<std::uint64_t()> disk_bytes)
    : timeout_ms_(timeout_ms), disk_bytes_(std::move(disk_bytes)) {}

void Pulse::renew(std::shared_ptr<port::Channel> channel, std::uint64_t copy) {
  const std::lock_guard lock(mutex_);
  channel_ = std::move(channel);
  copy_ = copy;
  stalled_ms_ = 0;
}

void Pulse::tick(port::Channel& channel) {
  std::unique_lock lock(mutex_);
  if (channel_.get() != &channel) return;
  stalled_ms_ += site::kTickMs;
  if (const std::uint64_t written = disk_bytes_ ? disk_bytes_() : 0; written >= written_bytes_ + kProgressBytes) {
    written_bytes_ = written;
    stalled_ms_ = 0;
  }
  if (stalled_ms_ > timeout_ms_) return;
  const Alive alive{copy_};
  lock.unlock();
  ReplicationWire::notify(channel, alive);
}

}  // namespace hanse::failover
