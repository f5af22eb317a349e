// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks the clocks and voting status that connected members report.
#pragma once

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::group {

class PeerNotes {
 public:
  // Records a status. `clock_ms` is 0 if the peer reports no time. Latency makes the local clock seem slightly ahead.
  void note(const NodeId& peer, TimeMs clock_ms, bool silent, TimeMs now) {
    forget(peer);
    if (silent) silent_.insert(peer);
    if (clock_ms <= 0) return;
    const TimeMs ahead = std::clamp(now - clock_ms, -kClockAheadMsMax, kClockAheadMsMax);
    leads_[peer] = ahead;
    clocks_[peer] = now - ahead;
    sorted_leads_.insert(std::ranges::lower_bound(sorted_leads_, ahead), ahead);
  }
  void forget(const NodeId& peer) {
    silent_.erase(peer);
    clocks_.erase(peer);
    if (const auto lead = leads_.extract(peer))
      sorted_leads_.erase(std::ranges::lower_bound(sorted_leads_, lead.mapped()));
  }

  bool is_silent(const NodeId& peer) const { return silent_.contains(peer); }

  // Returns the time in each peer's last status. It is not extrapolated, because the local clock may have jumped since.
  const std::map<NodeId, TimeMs>& clocks() const { return clocks_; }

  // Returns the local clock's lead over the peers' median, or nothing if no peer reports its time. Of two middle
  // values, the one closer to zero is used.
  std::optional<TimeMs> clock_ahead() const {
    const std::vector<TimeMs>& all = sorted_leads_;
    if (all.empty()) return std::nullopt;
    const TimeMs low = all[(all.size() - 1) / 2], high = all[all.size() / 2];
    return std::abs(low) < std::abs(high) ? low : high;
  }

 private:
  static constexpr TimeMs kClockAheadMsMax = 100ll * 366 * 86'400'000;  // Prevents overflow from a peer's time.
  std::set<NodeId> silent_;
  std::map<NodeId, TimeMs> clocks_;
  std::map<NodeId, TimeMs> leads_;    // The local clock's lead over each peer that reports its time.
  std::vector<TimeMs> sorted_leads_;  // The same values. The host reads their median after every message.
};

}  // namespace hanse::group
