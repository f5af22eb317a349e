// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One position in a cached trie: its current node, and links to the positions that are one nibble deeper. A position
// inside an extension has no node. The links change in place, and are kept apart from the immutable nodes. They are
// therefore small enough to stay mostly in the CPU cache, and a lookup touches only the nodes that it returns.
#pragma once

#include <algorithm>
#include <bit>
#include <memory>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class LinkedNode {
 public:
  const NodePtr& node() const { return node_; }
  NodePtr exchange(NodePtr node) {
    lines_ = node ? std::min(node->lines(), kLinesMax) : 0;
    is_live_ = node && !node->is_gone();
    return std::exchange(node_, std::move(node));
  }
  // These three do not wait for the node's memory.
  bool is_live() const { return is_live_; }
  std::size_t lines() const { return lines_ < kLinesMax ? lines_ : node_->lines(); }
  void load_node() const { load(*node_, std::min<std::size_t>(lines_, kFetchedLinesMax)); }

  std::span<LinkedNode> children() const { return {children_.get(), static_cast<std::size_t>(std::popcount(links()))}; }
  const LinkedNode* child(std::size_t x) const { return (links() >> x & 1) != 0 ? &children_[index_of(x)] : nullptr; }
  // Creates the child if it is missing. That moves the other children.
  LinkedNode& add_child(std::size_t x) {
    if (child(x) == nullptr) relink(links() | 1U << x);
    return children_[index_of(x)];
  }
  bool is_empty() const { return !node_ && links_ == 0; }
  void remove_empty_children() {
    unsigned kept = 0;
    for (std::size_t x = 0; links() >> x != 0; ++x)
      if (child(x) != nullptr && !child(x)->is_empty()) kept |= 1U << x;
    if (kept != links()) relink(kept);
  }

  std::uint64_t version : 40 = 0;  // The last version that changed this position or one below it.

 private:
  static constexpr std::size_t kLinesMax = 127, kFetchedLinesMax = 32;

  unsigned links() const { return links_; }
  std::size_t index_of(std::size_t x) const {
    return static_cast<std::size_t>(std::popcount(links() & ((1U << x) - 1)));
  }
  void relink(unsigned next_links) {
    auto next =
        next_links == 0 ? nullptr : std::make_unique<LinkedNode[]>(static_cast<std::size_t>(std::popcount(next_links)));
    for (std::size_t i = 0, left = next_links; left != 0; ++i, left &= left - 1)
      if (const auto x = static_cast<std::size_t>(std::countr_zero(left)); child(x) != nullptr)
        next[i] = std::move(children_[index_of(x)]);
    children_ = std::move(next);
    links_ = static_cast<std::uint16_t>(next_links);
  }

  std::uint64_t links_ : 16 = 0;  // A bit for each child.
  std::uint64_t lines_ : 7 = 0;
  std::uint64_t is_live_ : 1 = 0;
  NodePtr node_;
  std::unique_ptr<LinkedNode[]> children_;
};

}  // namespace hanse::commitment
