// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracks the clocks and voting status that connected members report, for operators.
#pragma once

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::group {

class PeerNotes {
 public:
  // Records a status. `clock_ms` is 0 if the peer reports no time. Latency makes the local clock seem slightly ahead.
  void note(const NodeId& peer, TimeMs clock_ms, bool silent, TimeMs now) {
    const TimeMs ahead = std::clamp(now - std::max<TimeMs>(clock_ms, 0), -kClockAheadMsMax, kClockAheadMsMax);
    peers_[peer] = {clock_ms > 0 ? std::optional(ahead) : std::nullopt, silent};
  }
  void forget(const NodeId& peer) { peers_.erase(peer); }

  bool is_silent(const NodeId& peer) const {
    const auto found = peers_.find(peer);
    return found != peers_.end() && found->second.silent;
  }

  // Returns the local clock's lead over the peers' median, or nothing if no peer reports its time. Of two middle
  // values, the one closer to zero is used.
  std::optional<TimeMs> clock_ahead() const {
    std::vector<TimeMs> all;
    for (const auto& [peer, says] : peers_)
      if (says.clock_ahead) all.push_back(*says.clock_ahead);
    if (all.empty()) return std::nullopt;
    std::ranges::sort(all);
    const TimeMs low = all[(all.size() - 1) / 2], high = all[all.size() / 2];
    return std::abs(low) < std::abs(high) ? low : high;
  }

 private:
  static constexpr TimeMs kClockAheadMsMax = 100ll * 366 * 86'400'000;  // Prevents overflow from a peer's time.
  struct Says {
    std::optional<TimeMs> clock_ahead;
    bool silent = false;
  };
  std::map<NodeId, Says> peers_;
};

}  // namespace hanse::group
