// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks without transactions. Ethereum's tools wait for confirmations, which are later blocks, and an idle chain makes
// none. So where a group wants it (GroupConfig::empty_blocks), that many empty ones follow a block with transactions,
// at a pace, while nothing else is to be sealed; then the chain is idle again.
//
// Everybody checks both before voting: how far back the last transaction stands is in the chain, and the pace in the
// times of the blocks. An empty block that is due is work like a waiting transaction: a leader that does not make it
// loses its view.
#pragma once

#include <span>

#include "scheduling/ordering/replica.hpp"

namespace hanse::group {

class EmptyBlocks {
 public:
  void decided(BlockNumber number, bool has_transactions) {
    if (has_transactions) last_filled_ = number;
  }

  // Whether an empty proposal with this head may be voted for. Its ancestors are known here.
  bool allows(const ordering::Replica& replica, const ProposalHead& head) const {
    if (!may_follow(replica.config(), last_filled(replica, head.parent), head.number)) return false;
    const Proposal* parent = replica.find(head.parent);
    const TimeMs parent_time = parent ? parent->head.time_ms : replica.decided().time_ms;
    return head.time_ms >= parent_time + empty_block_period(replica.config());
  }

  // Since when the next block is due though it is empty; none: it is not. Nothing is under way, and `decided_at` is the
  // time of this node's clock at which the last one was decided: members whose clocks differ agree on the pace.
  // `ahead_max`: so far may a proposal be ahead of their clocks.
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

  std::optional<BlockNumber> last_filled_;  // decided; none: no block that this node remembers
};

}  // namespace hanse::group
