// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/quorum_time.hpp"

#include <algorithm>
#include <vector>

namespace hanse::group {

QuorumTime quorum_time(const ordering::Replica& replica, const std::map<NodeId, TimeMs>& peer_clocks, TimeMs own_ms,
                       TimeMs tolerance_ms) {
  const ordering::SealerSet& sealers = replica.sealers();
  std::vector<std::pair<TimeMs, NodeIndex>> clocks;
  clocks.reserve(sealers.size());
  for (NodeIndex node = 0; node < sealers.size(); ++node) {
    if (node == replica.self()) clocks.emplace_back(own_ms, node);
    else if (const auto peer = peer_clocks.find(sealers.node(node)); peer != peer_clocks.end())
      clocks.emplace_back(peer->second, node);
  }
  std::ranges::sort(clocks, std::greater());
  ordering::WeightSum weight = 0;
  for (const auto& [reached_ms, node] : clocks) {
    weight += sealers.weight(node);
    if (weight < sealers.quorum()) continue;
    const TimeMs stamp_ms = std::abs(own_ms - reached_ms) <= tolerance_ms ? own_ms : reached_ms;
    return {.stamp_ms = stamp_ms, .check_ms = std::max(stamp_ms, own_ms), .is_confirmed = true};
  }
  return {.stamp_ms = own_ms, .check_ms = own_ms};
}

}  // namespace hanse::group
