// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/recovery_blocks.hpp"

#include <algorithm>

#include "base/plant.hpp"

namespace hanse::group {

RecoveryBlocks::RecoveryBlocks(const Restored& restored, std::uint32_t window_max) {
  if (restored.has_recovery_blocks && consensus_of(restored.config) != ConsensusKind::raft &&
      !PLANTED(idle_group_waits))
    count_max_ = 3 * static_cast<BlockNumber>(window_max);
}

bool RecoveryBlocks::extend(const ordering::Replica& replica, BlockNumber number, TimeMs now_ms) {
  const BlockNumber decided = replica.decided().number, last = std::min(number, decided + count_max_);
  if (last <= std::max(last_, decided)) return false;
  last_ = last;
  changed_at_ms_ = now_ms;
  return true;
}

bool RecoveryBlocks::on_status(const ordering::Replica& replica, const NodeId& from, const SyncStatus& status,
                               TimeMs now_ms) {
  const Peer peer{.last = status.recovery_block, .is_silent = status.silent};
  if (std::exchange(peers_[from], peer) != peer) changed_at_ms_ = now_ms;
  return peer.is_silent && replica.sealers().index_of(from) && extend(replica, peer.last, now_ms);
}

// A proposal from an earlier view was prepared by a quorum. It must be decided even if a restart has cleared last_.
bool RecoveryBlocks::allows(const ordering::Replica& replica, const ProposalHead& head) const {
  return count_max_ > 0 && (head.number <= last_ || head.first_view < replica.view());
}

std::optional<TimeMs> RecoveryBlocks::due_since(const ordering::Replica& replica, TimeMs now_ms,
                                                TimeMs decided_at_ms) const {
  const BlockNumber next = replica.decided().number + 1;
  const auto self = replica.self();
  if (last_ < next || !self || now_ms < decided_at_ms + kPeriodMs) return std::nullopt;
  const ordering::SealerSet& sealers = replica.sealers();
  ordering::WeightSum voting = sealers.weight(*self);
  for (const auto& [node, peer] : peers_) {
    const auto index = sealers.index_of(node);
    if (index && peer.last < next) return std::nullopt;
    if (index && !peer.is_silent) voting += sealers.weight(*index);
  }
  if (voting < sealers.quorum()) return std::nullopt;
  return std::max(decided_at_ms + kPeriodMs, changed_at_ms_);
}

}  // namespace hanse::group
