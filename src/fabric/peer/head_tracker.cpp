// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/head_tracker.hpp"

#include <algorithm>

namespace hanse::fabric {
namespace {

constexpr TimeMs kCurrentMsMax = HeadReport::kCurrentMsMax;
constexpr TimeMs kProbeIntervalMs = 1'000;
// An idle orderer's own knowledge is up to 2 s old, and a follower's is a second older than its leader's.
constexpr std::uint64_t kProbeAgeMs = 3'000, kOverdueAgeMs = 5'000;

}  // namespace

Confirmation Confirmation::of(const HeadReport& report, TimeMs requested_ms) {
  return {report.height, requested_ms - static_cast<TimeMs>(std::min(report.age_ms, HeadReport::kCurrentMsMax))};
}

void HeadTracker::add(const Confirmation& confirmation) {
  TimeMs& time_ms = confirmed_ms_.try_emplace(confirmation.height, confirmation.time_ms).first->second;
  time_ms = std::max(time_ms, confirmation.time_ms);
  std::erase_if(confirmed_ms_, [&](const auto& one) { return confirmation.time_ms - one.second >= kCurrentMsMax; });
}

HeadReport HeadTracker::report(std::uint64_t height, TimeMs now_ms) const {
  TimeMs age_ms = kCurrentMsMax;
  for (const auto& [confirmed_height, time_ms] : confirmed_ms_)
    if (confirmed_height <= height) age_ms = std::min(age_ms, now_ms - time_ms);
  return {height, static_cast<std::uint64_t>(age_ms)};
}

bool HeadTracker::is_starting(std::uint64_t height, TimeMs now_ms) const {
  return now_ms - started_ms_ < kCurrentMsMax && !report(height, now_ms).is_current();
}

bool HeadTracker::misses_blocks(const Ledger& ledger, TimeMs now_ms) const {
  return orderer_height_ > ledger.received_height && report(ledger.height, now_ms).age_ms >= kOverdueAgeMs;
}

// Before version 3, Fabric sends a whole block instead of a header. An idle peer therefore requests the next block,
// whose absence confirms its head. An orderer without the channel lacks that block too, so it first shows its newest.
std::optional<HeadTracker::Probe> HeadTracker::next_probe(const Ledger& ledger, TimeMs now_ms) {
  if (probed_ms_ && now_ms - *probed_ms_ < kProbeIntervalMs) return std::nullopt;
  if (report(ledger.height, now_ms).age_ms < (ledger.has_remote_orderer ? kProbeAgeMs : kOverdueAgeMs))
    return std::nullopt;
  probed_ms_ = now_ms;
  if (std::exchange(awaits_confirmation_, true)) {
    ++orderer_;
    orderer_height_ = 0;
  }
  const SeekPosition position = orderer_height_ == ledger.received_height
                                    ? SeekPosition{.specified = SeekNumber{orderer_height_}}
                                    : SeekPosition{.newest = Empty()};
  const SeekInfo seek{.start = position, .stop = position, .fails_if_not_ready = true, .headers_only = true};
  return Probe{seek, orderer_, ledger.height, now_ms};
}

void HeadTracker::on_response(const Probe& probe, std::string_view message) {
  const auto response = decode<DeliverResponse>(message).value_or(DeliverResponse());
  const auto& next_block = probe.seek.start->specified;
  std::optional<HeadReport> head = decode<HeadExtension>(message).value_or(HeadExtension()).head;
  bool has_later_block = false;
  if (!head && response.block) {
    const auto block = decode<Block>(*response.block);
    if (!block) return;
    head = {block->header.number + 1, 0};
    has_later_block = next_block.has_value();  // This block need not be the orderer's newest.
    if (head->height < probe.height) return;   // The orderer lags.
  } else if (!head) {
    if (!next_block || response.status != Status::not_found) return;
    head = {next_block->number, 0};
  }
  has_reached_orderer_ = true;
  if (!has_later_block) add(Confirmation::of(*head, probe.sent_ms));
  if (probe.orderer != orderer_) return;
  orderer_height_ = head->height;
  awaits_confirmation_ = head->age_ms >= kOverdueAgeMs;
}

}  // namespace hanse::fabric
