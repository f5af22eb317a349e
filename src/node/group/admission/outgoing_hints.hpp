// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the signature hints of clients' transactions from admission until they are gossiped. Thread-safe.
#pragma once

#include "base/seeded_hash.hpp"
#include "node/group/body_store.hpp"
#include "protocol/transactions/hinted_signers.hpp"

namespace hanse::node {

class OutgoingHints {
 public:
  static constexpr std::size_t kCountMax = 8'192;

  // The hints of transactions that the pool rejects are never taken, so a full table is cleared.
  void add(const Transaction& transaction, const SignatureHint& hint) {
    const std::lock_guard lock(mutex_);
    if (hints_.size() == kCountMax) hints_.clear();
    hints_[seeded_hash(transaction.encoded)] = hint;
  }

  // Removes and returns the hints for a message with these transactions.
  std::vector<TransactionHint> take(std::span<const Body> bodies) {
    std::vector<TransactionHint> taken;
    const std::lock_guard lock(mutex_);
    taken.reserve(std::min(bodies.size(), hints_.size()));
    for (std::uint32_t i = 0; i < bodies.size(); ++i) {
      const auto found = hints_.find(seeded_hash(bodies[i]->encoded));
      if (found == hints_.end()) continue;
      taken.push_back({i, found->second});
      hints_.erase(found);
    }
    return taken;
  }

 private:
  std::mutex mutex_;
  // The key covers the whole encoding, because the identity of a native transaction omits its signature.
  boost::unordered_flat_map<std::uint64_t, SignatureHint> hints_;
};

}  // namespace hanse::node
