// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/device_votes.hpp"

namespace hanse::node {

DeviceVotes::DeviceVotes(const KeyPair& key, DeviceRequests& requests, Registry& registry, const Labels& labels,
                         std::function<void(VoteSigned)> on_signed)
    : key_(key),
      requests_(requests),
      on_signed_(std::move(on_signed)),
      up_(registry.gauge("hanse_key_device_up", "1 if the device that holds the node key can sign.", labels)),
      signatures_(registry.counter("hanse_key_device_signatures_total", "Valid signatures produced by the key device.",
                                   labels)),
      failures_(registry.counter("hanse_key_device_failures_total", "Key device errors, bad signatures and timeouts.",
                                 labels)),
      busy_us_(registry.counter("hanse_key_device_microseconds_total",
                                "Time that the key device spent producing valid signatures.", labels)),
      dropped_(registry.counter("hanse_key_device_dropped_votes_total",
                                "Votes dropped because the key device failed or was too slow.", labels)) {}

void DeviceVotes::add(Vote vote, const std::optional<Hash>& digest) {
  if (waiting_.size() >= kWaitingMax || is_device_failing()) {
    dropped_.add();
    return;
  }
  const std::uint64_t serial = first_serial_ + waiting_.size();
  waiting_.push_back({std::move(vote), digest ? Stage::signing : Stage::ready});
  if (!digest) return;
  requests_.sign_all({{{key_, *digest}}}, DeviceKey::Urgency::first, [this, serial](Result<std::vector<Bytes>> made) {
    on_signed_({serial, made ? std::optional(std::move(made->front())) : std::nullopt});
  });
}

void DeviceVotes::add_signature(VoteSigned answer) {
  Waiting& one = waiting_.at(answer.serial - first_serial_);
  one.stage = answer.signature ? Stage::ready : Stage::dropped;
  if (answer.signature) one.vote.signature = std::move(*answer.signature);
}

std::optional<DeviceVotes::Vote> DeviceVotes::pop_ready() {
  while (!waiting_.empty() && waiting_.front().stage != Stage::signing) {
    Waiting first = std::move(waiting_.front());
    waiting_.pop_front();
    ++first_serial_;
    if (first.stage == Stage::ready && !is_device_failing()) return std::move(first.vote);
    dropped_.add();
  }
  return std::nullopt;
}

void DeviceVotes::publish_metrics() {
  DeviceKey::Status now = key_.device->status();
  up_.set(!now.trouble && now.signatures > 0 ? 1 : 0);
  signatures_.add(now.signatures - published_.signatures);
  failures_.add(now.failures - published_.failures);
  busy_us_.add(now.busy_us - published_.busy_us);
  published_ = std::move(now);
}

}  // namespace hanse::node
