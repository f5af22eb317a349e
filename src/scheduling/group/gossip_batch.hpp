// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Batches the gossip of clients' transactions. A message costs every receiver far more than one more transaction in it,
// and the more sealers share the clients, the fewer transactions each message would carry. The first messages after a
// tick leave immediately, so a lightly loaded node delays nothing. Later transactions wait while a block is undecided,
// at most until the node's next vote or tick.
#pragma once

#include <span>
#include <utility>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::group {

class GossipBatch {
 public:
  static constexpr std::size_t kCountMax = 64;
  static constexpr std::size_t kMessagesPerTick = 6;  // counted per receiver

  void add(std::span<const Hash> hashes) { hashes_.insert(hashes_.end(), hashes.begin(), hashes.end()); }
  void on_tick() { batches_ = 0; }

  bool empty() const { return hashes_.empty(); }
  bool is_due(std::size_t sealers) const {
    return hashes_.size() >= kCountMax || batches_ * (sealers - 1) < kMessagesPerTick;
  }
  std::vector<Hash> take() {
    if (!empty()) ++batches_;
    return std::exchange(hashes_, {});
  }

 private:
  std::vector<Hash> hashes_;
  std::size_t batches_ = 0;  // since the last tick
};

}  // namespace hanse::group
