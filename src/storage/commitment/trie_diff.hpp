// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one block changes in the tries. The nodes of each trie are listed in the order in which an update visits them:
// by path, and each parent before its children. A later update can therefore follow the list without an index.
#pragma once

#include <map>
#include <memory>
#include <ranges>
#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

struct ListedNode {
  // Ascends in the order of the list. Nodes that share their first 14 nibbles may have the same rank.
  static std::uint64_t rank_of(BytesView key);
  std::uint8_t level() const { return static_cast<std::uint8_t>(rank); }  // That of its NodePath, but at most 15.

  NodePtr node;
  std::uint64_t rank;
};
using ListedNodes = std::span<const ListedNode>;

// Removes the nodes that precede `rank`, and returns the node with this key and hash if it follows, or else null.
const Node* advance_to(ListedNodes& nodes, std::uint64_t rank, BytesView key, const Hash& hash);

class TrieDiff {
 public:
  ~TrieDiff();

  // Assigns the entries of `nodes` from `first` on to this owner's trie, and removes those that are null.
  void end_trie(const Owner& owner, std::size_t first);
  ListedNodes nodes_of(const Owner& owner) const;
  auto owners() const { return std::views::keys(ranges_); }  // The account trie comes first.
  NodePtr find(BytesView key, const Hash& hash) const;       // Returns null if no node has this key and hash.

  Hash root;
  std::vector<ListedNode> nodes;  // Their keys differ.
  Bytes keys;                     // The length-prefixed state keys of the changed leaves (sized.hpp).
  std::size_t key_count = 0;

 private:
  std::map<Owner, std::pair<std::size_t, std::size_t>> ranges_;  // The first index and the count.
};
using TrieDiffPtr = std::shared_ptr<const TrieDiff>;  // owners: the executed proposal and its children

}  // namespace hanse::commitment
