// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps cached block limits valid. FISCO BCOS's Python SDK signs with the limit head + 500 and reuses it for 30 s,
// which assumes that blocks take at least 60 ms. Once such a limit is in use and 200 of its blocks have passed, the
// remaining blocks are spread over the remaining time. This is a leader's policy, not a validation rule. Full blocks
// never wait.
#pragma once

#include <algorithm>
#include <map>

#include "protocol/types.hpp"

namespace hanse::group {

class BlockPacing {
 public:
  // Call for each native transaction that the pool accepts.
  void note(BlockNumber block_limit, BlockNumber head, TimeMs now) {
    const BlockNumber left = block_limit - head;
    if (left > kFreshMax) far_limit_ = block_limit;
    if (block_limit == far_limit_) return;
    if (left >= kFreshMin) {
      first_seen_.erase(first_seen_.begin(), first_seen_.upper_bound(head));
      first_seen_.try_emplace(block_limit, now);
      return;
    }
    const auto seen = left <= kReusedMax ? first_seen_.find(block_limit) : first_seen_.end();
    if (seen == first_seen_.end()) return;
    reused_.erase(reused_.begin(), reused_.upper_bound(head));
    reused_[block_limit] = {seen->second + kCacheMs, now};
  }

  // Returns the minimum time from block `head`, which was decided at `decided_at`, to the next proposal.
  TimeMs pause_ms(BlockNumber head, TimeMs decided_at) const {
    TimeMs pause = 0;
    for (auto at = reused_.upper_bound(head); at != reused_.end() && at->first - head <= kPacedMax; ++at) {
      if (decided_at - at->second.last_used > kIdleMs) continue;
      pause = std::max(pause, (at->second.cached_until - decided_at) / (at->first - head));
    }
    return std::min(pause, kPauseMsMax);
  }

 private:
  // Blocks until a limit is reached. The client's head and this node's may differ a little.
  static constexpr BlockNumber kFreshMin = 450, kFreshMax = 520, kReusedMax = 400, kPacedMax = 300;
  static constexpr TimeMs kCacheMs = 32'000;  // with a margin for the last transaction that is signed with it
  static constexpr TimeMs kIdleMs = 2'000, kPauseMsMax = 250;

  struct Reuse {
    TimeMs cached_until = 0, last_used = 0;
  };
  std::map<BlockNumber, TimeMs> first_seen_;  // by block limit; at most kFreshMax entries
  std::map<BlockNumber, Reuse> reused_;
  BlockNumber far_limit_ =
      0;  // the last limit of a batch that was signed in advance, which pacing would only slow down
};

}  // namespace hanse::group
