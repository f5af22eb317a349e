// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// To whom a group speaks, and whom it hears. The members of the present epoch; for a few blocks more also those of the one
// before, so that who was removed gets the block that says so. Any thread.
#pragma once

#include <memory>
#include <mutex>

#include "protocol/group_config.hpp"

namespace hanse::node {

class Members {
 public:
  void epoch_ended(std::shared_ptr<const GroupConfig> config, BlockNumber number) {
    const std::lock_guard lock(mutex_);
    parting_ = std::move(config);
    ended_at_ = number;
  }
  bool contains(const GroupConfig& config, BlockNumber head, const NodeId& node) const {
    if (is_member(config, node)) return true;
    const std::lock_guard lock(mutex_);
    return parting_ && head < ended_at_ + kFarewellBlocks && is_member(*parting_, node);
  }
  std::vector<NodeId> all(const GroupConfig& config, BlockNumber head) const {  // some may stand twice
    std::vector<NodeId> nodes;
    const auto add = [&nodes](const GroupConfig& epoch) {
      for (const Sealer& sealer : sealers_and_candidates(epoch)) nodes.push_back(sealer.node);
      nodes.insert(nodes.end(), epoch.observers.begin(), epoch.observers.end());
    };
    add(config);
    const std::lock_guard lock(mutex_);
    if (parting_ && head < ended_at_ + kFarewellBlocks) add(*parting_);
    return nodes;
  }

 private:
  static constexpr BlockNumber kFarewellBlocks = 64;

  mutable std::mutex mutex_;
  std::shared_ptr<const GroupConfig> parting_;
  BlockNumber ended_at_ = 0;
};

}  // namespace hanse::node
