// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies changed leaves to tries. On the way down, the changes are divided among each branch's children. On the way
// up, the branch is rewritten, or collapsed if one child is left. finish() computes the hashes of all tries together.
// If a trie has many changes, the subtries below its first branch are updated and hashed on several threads.
//
// Only a leaf can be shorter than a hash: a branch that short would need two paths that share 56 nibbles.
#pragma once

#include <boost/container/static_vector.hpp>

#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/row_layout.hpp"
#include "storage/commitment/spare_nodes.hpp"
#include "storage/commitment/trie.hpp"

namespace hanse::commitment {

struct LeafChange {
  Hash path;
  BytesView key;
  BytesView value;  // An empty value erases the leaf.
};

// Computes each change's path and sorts by path. The keys must be distinct.
void sort_by_path(Suite suite, const Owner& owner, std::vector<LeafChange>& changes);

class TrieUpdate {
 public:
  // Computes a leaf's new value from a change and the current value. An empty value means that there is no leaf.
  // A new value must be kept in `memory`. Several threads may call the function at once.
  using Merge = std::function<BytesView(const LeafChange& change, BytesView found, HashPlan& memory)>;

  TrieUpdate(const Trie& trie, TrieDiff& diff);
  ~TrieUpdate();

  HashPlan& plan() { return plan_; }
  // Applies the changes to one trie. Returns a pointer to the new root hash, which is filled in by finish().
  const Hash* add(const Owner& owner, const Hash& root, std::span<const LeafChange> changes, Merge merge = {});
  // Builds a new subtrie below `nibbles` from these leaves, and returns the RLP item that its parent would contain.
  BytesView add_part(const Owner& owner, BytesView nibbles, std::span<const LeafChange> leaves);
  Result<void> finish();

 private:
  using Changes = std::span<const LeafChange>;

  // An old node and its replacement children, in order.
  struct Draft {
    struct Placed {
      Placed(std::uint8_t place, const RowLayout& layout) : x(place), child(layout.child(place)) {}
      Placed(std::uint8_t place, const Child& one) : x(place), child(one) {}
      std::uint8_t x;
      Child child;
    };
    std::size_t index = 0;  // Its entry in the diff, which precedes those of its children.
    NodePtr was;
    RowLayout layout;
    boost::container::static_vector<Placed, 16> placed;
  };

  // The changes below one child of a branch.
  struct Subtrie {
    Draft::Placed* placed;
    Changes changes;
  };
  using Subtries = std::span<const Subtrie>;

  TrieUpdate(const TrieUpdate& parent, TrieDiff& diff, SpareNodes spare);  // Updates subtries for `parent`.
  void fold_subtries(std::size_t fork, Subtries subtries, bool locates);
  void fold_in_parallel(std::size_t fork, Subtries subtries, std::size_t thread_count, bool locates);
  void fold(Child& at, std::size_t depth, Changes changes);
  void fold_leaf(Child& at, const LeafChange& change);
  void fold_children(std::size_t fork, Draft& draft, const Draft::Placed* pushed_down, Changes changes);
  void close_branch(Child& at, std::size_t depth, std::size_t fork, Draft& draft);
  Child moved_up(Child only, std::uint8_t x, BytesView extension);
  bool open(BytesView key, const std::uint8_t* hash, Draft& draft);
  void locate(std::size_t first_level, Changes changes);
  const std::uint8_t* path_of_leaf(Child& leaf);
  std::pair<const Node*, int> write(BytesView key, Draft& draft, std::size_t depth);  // the node, and its height
  BytesView leaf_node(Child& leaf, std::size_t depth);
  int write_item(const Child& child, BytesView leaf_node, std::uint8_t* out);
  std::uint8_t* write_tail(const Child& child, std::uint8_t* out);
  Node* make(BytesView key, std::size_t row_size, Draft& draft);  // Allocates a node for the diff.

  const Trie& trie_;
  TrieDiff& diff_;
  HashPlan plan_;
  SpareNodes spare_;
  Owner owner_;
  Merge merge_;
  std::array<std::uint8_t, kPathNibbles> nibbles_{};  // The path to the current node.
  Bytes value_;
  // The old nodes that the update has not passed yet: those of each diff, newest first, and then of `located_`.
  std::vector<ListedNodes> sources_;
  std::vector<ListedNode> located_;
  std::vector<std::uint64_t> path_prefixes_;
  std::vector<NodePtr> collapsed_;  // Their last child has moved up, and still borrows their bytes.
  std::optional<Error> error_;
  std::size_t thread_count_ = 1;
  std::vector<std::unique_ptr<TrieUpdate>> finished_;  // Subtries still borrow from their plans and nodes.
};

}  // namespace hanse::commitment
