// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The votes of a node whose key is in a device. The device signs several at once, while the disk writes and the group's
// strand goes on; they are released in the order in which the core made them, each with the ticket that it rests on
// (held_sends.hpp). A vote without a signature is dropped, and so are messages that need none while the device is in
// trouble: a leader that cannot sign must be missed. The core repeats what matters. Of the group's strand.
#pragma once

#include <deque>

#include "base/metrics.hpp"
#include "crypto/device_requests.hpp"
#include "scheduling/group/events.hpp"

namespace hanse::node {

struct VoteSigned {
  std::uint64_t serial = 0;
  std::optional<Bytes> signature;  // none: the device gave none
};

class DeviceVotes {
 public:
  static constexpr std::size_t kWaitingMax = 4'000;  // then what comes is dropped

  struct Vote {
    group::SendVote effect;
    std::uint64_t after_ticket = 0;
    Bytes signature;
  };

  // The references outlive it. A thread of the device calls `on_signed` with what is to come back to take().
  DeviceVotes(const KeyPair& key, DeviceRequests& requests, Registry& registry, const Labels& labels,
              std::function<void(VoteSigned)> on_signed);

  void add(Vote vote, const std::optional<Hash>& digest);  // none: it needs no signature
  void take(VoteSigned answer);
  std::optional<Vote> next();  // that may go on to wait for the disk

  bool is_in_trouble() const { return key_.device->status().trouble.has_value(); }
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
  std::uint64_t first_serial_ = 0;  // of the front
  DeviceKey::Status published_;
  Gauge& up_;
  Counter &signatures_, &failures_, &busy_us_, &dropped_;
};

}  // namespace hanse::node
