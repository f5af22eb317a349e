// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses the time for a sealer's proposals from its own clock and the clocks that the other sealers report. Block
// times never decrease, so a single block that is dated ahead would spoil all later ones.
#pragma once

#include <map>

#include "scheduling/ordering/replica.hpp"

namespace hanse::group {

struct QuorumTime {
  TimeMs stamp_ms = 0;        // The time of this sealer's next proposal, which a quorum would accept.
  TimeMs check_ms = 0;        // The time with which it compares the proposals of others.
  bool is_confirmed = false;  // False if the sealers with known clocks are not a quorum.
};

// `stamp_ms` is `own_ms`, or the latest time that a quorum has reached if the two differ by more than `tolerance_ms`.
// `check_ms` is the later of `stamp_ms` and `own_ms`.
QuorumTime quorum_time(const ordering::Replica& replica, const std::map<NodeId, TimeMs>& peer_clocks, TimeMs own_ms,
                       TimeMs tolerance_ms);

}  // namespace hanse::group
