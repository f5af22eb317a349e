// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queues the votes of a node whose key is in a device. The device signs several at once while the disk writes and the
// group's strand continues. Votes are released in the order in which the core made them, each with the ticket that it
// must wait for (core_host.hpp). All functions are called on the group's strand.
//
// A vote that the device fails to sign is dropped. While the device is failing, messages that need no signature are
// dropped too, so that the others replace a leader that cannot sign. The core resends what it still needs.
#pragma once

#include <deque>

#include "base/metrics.hpp"
#include "keys/device/device_requests.hpp"
#include "scheduling/group/events.hpp"

namespace hanse::node {

struct VoteSigned {
  std::uint64_t serial = 0;
  std::optional<Bytes> signature;  // Empty if the device failed.
};

class DeviceVotes {
 public:
  static constexpr std::size_t kWaitingMax = 4'000;  // Further votes are dropped.

  struct Vote {
    group::SendVote effect;
    std::uint64_t after_ticket = 0;
    Bytes signature;
  };

  // The referenced objects must outlive the queue. A thread of the device calls `on_signed`, whose argument must then
  // be passed to add_signature() on the group's strand.
  DeviceVotes(const KeyPair& key, DeviceRequests& requests, Registry& registry, const Labels& labels,
              std::function<void(VoteSigned)> on_signed);

  // Queues the vote and asks the device to sign the digest. A vote without a digest needs no signature.
  void add(Vote vote, const std::optional<Hash>& digest);
  void add_signature(VoteSigned answer);
  // Removes and returns the oldest vote, unless the device is still signing it.
  std::optional<Vote> pop_ready();

  bool is_device_failing() const { return key_.device->status().trouble.has_value(); }
  void publish_metrics();

 private:
  enum class Stage : std::uint8_t { signing, ready, dropped };
  struct Waiting {
    Vote vote;
    Stage stage = Stage::signing;
  };

  const KeyPair& key_;
  DeviceRequests& requests_;
  const std::function<void(VoteSigned)> on_signed_;
  std::deque<Waiting> waiting_;
  std::uint64_t first_serial_ = 0;  // The serial number of waiting_.front().
  DeviceKey::Status published_;
  Gauge& up_;
  Counter &signatures_, &failures_, &busy_us_, &dropped_;
};

}  // namespace hanse::node
