// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules for empty blocks. Ethereum's tools wait for confirmations, which an idle chain never produces. So up to
// GroupConfig::empty_blocks empty blocks follow a non-empty one at a fixed period, while there is nothing else to seal.
//
// Every sealer checks the count and the period against the chain before it votes. A due empty block counts as pending
// work: a leader that does not propose it loses its view.
#pragma once

#include "scheduling/group/recovery_blocks.hpp"
#include "scheduling/ordering/replica.hpp"

namespace hanse::group {

class EmptyBlocks {
 public:
  RecoveryBlocks recovery;  // These are allowed in addition.

  void decided(BlockNumber number, bool has_transactions) {
    if (has_transactions) last_filled_ = number;
  }

  // Returns true if the replica may vote for an empty proposal with this head. Its ancestors must be known.
  bool allows(const ordering::Replica& replica, const ProposalHead& head) const {
    if (recovery.allows(replica, head)) return true;
    if (!may_follow(replica.config(), last_filled(replica, head.parent), head.number)) return false;
    const Proposal* parent = replica.find(head.parent);
    const TimeMs parent_time = parent ? parent->head.time_ms : replica.decided().time_ms;
    return head.time_ms >= parent_time + empty_block_period(replica.config());
  }

  // Returns when an empty block became due, or nothing if none is due. No proposal may be in flight. `decided_at` is
  // the local time of the last decision, so that members with different clocks agree on the pace. `ahead_max` is how
  // far a proposal's time may be ahead of their clocks.
  std::optional<TimeMs> due_since(const ordering::Replica& replica, TimeMs now, TimeMs decided_at,
                                  TimeMs ahead_max) const {
    if (!may_follow(replica.config(), last_filled_, replica.decided().number + 1)) return std::nullopt;
    const TimeMs period = empty_block_period(replica.config());
    const TimeMs since = std::max(decided_at, replica.decided().time_ms - ahead_max) + period;
    return since <= now ? std::optional(since) : std::nullopt;
  }

 private:
  static bool may_follow(const GroupConfig& config, std::optional<BlockNumber> filled, BlockNumber number) {
    return filled && number - *filled <= static_cast<BlockNumber>(config.empty_blocks);
  }
  std::optional<BlockNumber> last_filled(const ordering::Replica& replica, const Hash& parent) const {
    for (const Hash& ancestor : replica.undecided_ancestors(parent))  // the nearest first
      if (const Proposal* proposal = replica.find(ancestor); !proposal->payload.empty()) return proposal->head.number;
    return last_filled_;
  }

  std::optional<BlockNumber> last_filled_;  // The last decided non-empty block, if this node remembers one.
};

}  // namespace hanse::group
