// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The peers whose signature hints are ignored because one of their hints was wrong. A wrong hint wastes the work on its
// batch, and a ban lets a peer cause that only once per hour. Times come from the steady clock.
#pragma once

#include <map>

#include "protocol/types.hpp"

namespace hanse::node {

class HintBans {
 public:
  static constexpr TimeMs kDurationMs = 3'600'000;
  static constexpr std::size_t kPeersMax = 1'024;  // One more ban applies to all peers.

  bool contains(const NodeId& peer, TimeMs now_ms) const {
    const auto found = until_ms_.find(peer);
    return now_ms < all_until_ms_ || (found != until_ms_.end() && now_ms < found->second);
  }

  void add(const NodeId& peer, TimeMs now_ms) {
    std::erase_if(until_ms_, [&](const auto& ban) { return ban.second <= now_ms; });
    if (until_ms_.size() < kPeersMax) until_ms_[peer] = now_ms + kDurationMs;
    else all_until_ms_ = now_ms + kDurationMs;
  }

 private:
  std::map<NodeId, TimeMs> until_ms_;
  TimeMs all_until_ms_ = 0;
};

}  // namespace hanse::node
