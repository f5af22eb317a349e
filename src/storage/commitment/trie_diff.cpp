// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/trie_diff.hpp"

#include <algorithm>

namespace hanse::commitment {

std::uint64_t ListedNode::rank_of(BytesView key) {
  constexpr std::size_t kRankedBytes = 7;
  const NodePath path(key);
  std::uint64_t rank = std::min(path.level, 2 * kRankedBytes + 1);
  for (std::size_t i = 0; i < std::min(path.packed.size(), kRankedBytes); ++i)
    rank |= std::uint64_t{path.packed[i]} << 8 * (kRankedBytes - i);
  return rank;
}

const Node* advance_to(ListedNodes& nodes, std::uint64_t rank, BytesView key, const Hash& hash) {
  nodes = {std::ranges::find_if(nodes, [&](const ListedNode& one) { return one.rank >= rank; }), nodes.end()};
  for (std::size_t i = 0; i < nodes.size() && nodes[i].rank == rank; ++i)
    if (nodes[i].node->is(key, hash)) return nodes[i].node.get();
  return nullptr;
}

TrieDiff::~TrieDiff() {
  constexpr std::size_t kAhead = 16;
  for (std::size_t i = 0; i + kAhead < nodes.size(); ++i) {
    fetch(nodes[i + kAhead].node.get());
    nodes[i].node.reset();
  }
}

void TrieDiff::end_trie(const Owner& owner, std::size_t first) {
  const auto removed =
      std::ranges::remove_if(std::span(nodes).subspan(first), [](const ListedNode& one) { return !one.node; });
  nodes.resize(nodes.size() - removed.size());
  if (nodes.size() > first) ranges_[owner] = {first, nodes.size() - first};
}

ListedNodes TrieDiff::nodes_of(const Owner& owner) const {
  const auto range = ranges_.find(owner);
  return range == ranges_.end() ? ListedNodes() : ListedNodes(nodes).subspan(range->second.first, range->second.second);
}

NodePtr TrieDiff::find(BytesView key, const Hash& hash) const {
  const std::uint64_t rank = ListedNode::rank_of(key);
  ListedNodes candidates = std::ranges::equal_range(nodes_of(NodePath(key).owner), rank, {}, &ListedNode::rank);
  return advance_to(candidates, rank, key, hash);
}

}  // namespace hanse::commitment
