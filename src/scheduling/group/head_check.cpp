// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/head_check.hpp"

#include <algorithm>
#include <vector>

#include "protocol/consensus_kind.hpp"

namespace hanse::group {

HeadAge HeadAge::after(TimeMs elapsed_ms) const {
  const auto add_elapsed = [&](TimeMs age_ms) { return age_ms + elapsed_ms; };
  return {trusted_ms.transform(add_elapsed), quorum_ms.transform(add_elapsed)};
}

TimeMs HeadCheck::SendingTime::of(TimeMs clock_ms, TimeMs now) {
  constexpr TimeMs kJitterMs = 500;
  constexpr TimeMs kBacklogMsMax = 3'000;
  constexpr TimeMs kClockMsMax = TimeMs{1} << 60;  // A faulty sealer must not cause an overflow.
  if (clock_ms <= 0 || clock_ms > kClockMsMax) return now;
  const TimeMs offset_ms = now - clock_ms;
  const TimeMs usual_ms = std::min(offset_ms, offset_ms_.value_or(offset_ms));
  const TimeMs late_since_ms = late_since_ms_.value_or(now);
  const bool has_clock_changed = offset_ms - usual_ms >= kJitterMs && now - late_since_ms >= kBacklogMsMax;
  const TimeMs delay_ms = has_clock_changed ? 0 : offset_ms - usual_ms;
  offset_ms_ = offset_ms - delay_ms;
  late_since_ms_ = delay_ms >= kJitterMs ? std::optional(late_since_ms) : std::nullopt;
  return now - delay_ms;
}

// Under load the newest report is always ahead of the head, so the oldest one that it has not reached is kept.
void HeadCheck::add_report(const NodeId& sealer, const Report& report, BlockNumber head, TimeMs now) {
  Reports& reports = reports_[sealer];
  const TimeMs sent_ms = reports.sending_time.of(report.clock_ms, now);
  reports.reached_ms = reports.last_reached_ms(head);
  const bool is_awaiting = reports.awaited > head && now - reports.awaited_ms.value_or(now) < HeadAge::kCurrentMsMax;
  if (is_awaiting && report.voted > reports.awaited) return;
  reports.awaited = report.voted;
  reports.awaited_ms = sent_ms;
}

HeadAge HeadCheck::age(const GroupConfig& config, BlockNumber head, TimeMs now) const {
  std::vector<std::pair<TimeMs, Weight>> confirmations;  // their ages and weights
  Weight total = 0;
  for (const Sealer& sealer : config.sealers) {
    total += sealer.weight;
    const auto found = reports_.find(sealer.node);
    if (found == reports_.end()) continue;
    if (const auto reached_ms = found->second.last_reached_ms(head))
      confirmations.emplace_back(now - *reached_ms, sealer.weight);
  }
  std::ranges::sort(confirmations);
  const Weight quorum = quorum_weight(consensus_of(config), total);
  HeadAge age;
  Weight confirming = 0;
  for (const auto& [age_ms, weight] : confirmations) {
    confirming += weight;
    if (!age.trusted_ms && total - confirming < quorum) age.trusted_ms = age_ms;
    if (!age.quorum_ms && confirming >= quorum) age.quorum_ms = age_ms;
  }
  return age;
}

}  // namespace hanse::group
