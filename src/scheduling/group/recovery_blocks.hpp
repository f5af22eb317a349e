// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Empty blocks for a PBFT sealer that has lost its log. That sealer may vote again only above a certain height, which
// an idle group would never reach (docs/internals/pbft/recovery.md).
//
// The sealer names the height in its status, and the others repeat it in theirs. The blocks are due only while every
// connected sealer repeats it. So no sealer is asked to vote for a block that it would reject.
#pragma once

#include <map>

#include "scheduling/group/events.hpp"
#include "scheduling/ordering/replica.hpp"

namespace hanse::group {

class RecoveryBlocks {
 public:
  static constexpr TimeMs kPeriodMs = 100;

  RecoveryBlocks() = default;  // Allows no blocks.
  RecoveryBlocks(const Restored& restored, std::uint32_t window_max);

  // Agrees to empty blocks up to `number`, but to at most three windows at a time. Returns true if last() has risen.
  bool extend(const ordering::Replica& replica, BlockNumber number, TimeMs now_ms);
  // Records a peer's status. Returns true if last() has risen.
  bool on_status(const ordering::Replica& replica, const NodeId& from, const SyncStatus& status, TimeMs now_ms);
  void forget(const NodeId& peer) { peers_.erase(peer); }

  BlockNumber last() const { return last_; }
  // Returns true if the replica may vote for an empty proposal with this head.
  bool allows(const ordering::Replica& replica, const ProposalHead& head) const;
  // Returns when the next block became due, or nothing if none is due.
  std::optional<TimeMs> due_since(const ordering::Replica& replica, TimeMs now_ms, TimeMs decided_at_ms) const;

 private:
  struct Peer {
    BlockNumber last = 0;
    bool is_silent = false;
    bool operator==(const Peer&) const = default;
  };

  BlockNumber count_max_ = 0;  // 0 if the group has no recovery blocks.
  BlockNumber last_ = 0;
  TimeMs changed_at_ms_ = 0;
  std::map<NodeId, Peer> peers_;  // The connected ones.
};

}  // namespace hanse::group
