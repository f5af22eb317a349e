// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the signature hints of the latest transactions that this node has verified, for gossip and for the blocks that
// it serves. A peer's hint is added only after it has proved true, because the receiver of a wrong hint blames this
// node. Thread-safe.
#pragma once

#include "base/seeded_hash.hpp"
#include "node/group/body_store.hpp"
#include "protocol/block.hpp"
#include "protocol/transactions/hinted_signers.hpp"

namespace hanse::node {

class RecentHints {
 public:
  static constexpr std::size_t kCountMax = 100'000;  // 13 MB. A further hint replaces the oldest.

  void add(BytesView transaction, const SignatureHint& hint) {
    const std::uint64_t key = seeded_hash(transaction);
    const std::lock_guard lock(mutex_);
    if (!numbers_.try_emplace(key, dropped_count_ + entries_.size()).second) return;
    entries_.push_back({key, hint});
    if (entries_.size() <= kCountMax) return;
    numbers_.erase(entries_.front().key);
    entries_.pop_front();
    ++dropped_count_;
  }

  // Returns the hints for a message with these transactions.
  std::vector<TransactionHint> find(std::span<const Body> bodies) const {
    std::vector<TransactionHint> found;
    for (std::uint32_t index = 0; const Body& body : bodies) append_hint(body->encoded, index++, found);
    return found;
  }

  // Returns the hints for a message with these blocks. The indices continue from one block to the next.
  std::vector<TransactionHint> find(std::span<const CertifiedBlock> blocks) const {
    std::vector<TransactionHint> found;
    for (std::uint32_t index = 0; const CertifiedBlock& block : blocks)
      for (const EncodedTransaction& transaction : block.transactions) append_hint(transaction.bytes, index++, found);
    return found;
  }

 private:
  struct Entry {
    std::uint64_t key;  // Covers the whole encoding, because the identity of a native transaction omits its signature.
    SignatureHint hint;
  };

  void append_hint(BytesView transaction, std::uint32_t index, std::vector<TransactionHint>& found) const {
    const std::uint64_t key = seeded_hash(transaction);
    const std::lock_guard lock(mutex_);
    if (const auto at = numbers_.find(key); at != numbers_.end())
      found.push_back({index, entries_[at->second - dropped_count_].hint});
  }

  mutable std::mutex mutex_;
  std::deque<Entry> entries_;                                      // Oldest first.
  boost::unordered_flat_map<std::uint64_t, std::size_t> numbers_;  // How many entries were added before each key's.
  std::size_t dropped_count_ = 0;
};

}  // namespace hanse::node
