// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Long answers that are being made for other nodes: a few for each, and some in all, so that asking costs the group no more
// than that. Who is refused asks again. Any thread.
#pragma once

#include <mutex>
#include <set>

#include "protocol/types.hpp"

namespace hanse::node {

class Serving {
 public:
  static constexpr std::size_t kForOneMax = 2, kMax = 8;

  [[nodiscard]] bool begin(const NodeId& to) {
    const std::lock_guard lock(mutex_);
    if (to_.size() >= kMax || to_.count(to) >= kForOneMax) return false;
    to_.insert(to);
    return true;
  }
  void end(const NodeId& to) {
    const std::lock_guard lock(mutex_);
    to_.erase(to_.find(to));
  }

 private:
  std::mutex mutex_;
  std::multiset<NodeId> to_;
};

}  // namespace hanse::node
