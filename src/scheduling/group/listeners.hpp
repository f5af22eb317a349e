// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which peers receive this node's status, and when. A new block is announced immediately to sealers and to
// observers that sync from this node, by assignment or as a fallback. Other peers learn of it from the periodic status,
// so observers that other nodes serve add no announcements here.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "scheduling/sync/sources.hpp"

namespace hanse::group {

class Listeners {
 public:
  struct Audience {
    bool all = false;          // Send to all connected peers.
    std::vector<NodeId> some;  // The recipients if `all` is false.
  };

  Listeners(const GroupConfig& config, const NodeId& self) { set_config(config, self); }

  void set_config(const GroupConfig& config, const NodeId& self) {
    const auto listeners = sync::listeners_of(config, self);
    const bool was_sealer = always_.contains(self);
    always_ = {listeners.begin(), listeners.end()};
    if (is_candidate(config, self) && !was_sealer) return;  // it has every block after the sealers
    for (const Sealer& sealer : config.sealers) always_.insert(sealer.node);
  }
  void connected(const NodeId& peer) { asked_at_[peer] = appended_; }
  void gone(const NodeId& peer) { asked_at_.erase(peer); }
  void asks_for_blocks(const NodeId& peer) {
    if (const auto found = asked_at_.find(peer); found != asked_at_.end()) found->second = appended_;
  }
  void appended(BlockNumber number) {
    appended_ = number;
    has_new_block_ = true;
  }

  Audience to_tell(TimeMs now) {
    const bool regular = now - all_told_at_ >= kRegularMs;
    if (!regular && (!has_new_block_ || now - told_at_ < kPauseMs)) return {};
    Audience audience;
    for (const auto& [peer, asked_at] : asked_at_)
      if (appended_ - asked_at < kBlocks || always_.contains(peer)) audience.some.push_back(peer);
    audience.all = regular || audience.some.size() == asked_at_.size();
    if (audience.all) all_told_at_ = now;
    told_at_ = now;
    has_new_block_ = false;
    return audience;
  }

 private:
  static constexpr TimeMs kPauseMs = 50, kRegularMs = 2'000;
  static constexpr BlockNumber kBlocks = 256;  // Measured in blocks, because requests are rare on an idle chain.

  std::set<NodeId> always_;
  std::map<NodeId, BlockNumber> asked_at_;  // The local height at each connected peer's last request.
  BlockNumber appended_ = 0;
  TimeMs told_at_ = 0, all_told_at_ = 0;
  bool has_new_block_ = false;
};

}  // namespace hanse::group
