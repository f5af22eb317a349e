// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A read handle on the tries of one state: a root and the sources of its nodes. Several threads may read at once.
#pragma once

#include <functional>

#include "storage/commitment/leaf.hpp"
#include "storage/commitment/threads.hpp"
#include "storage/commitment/trie_diff.hpp"

namespace hanse::commitment {

class NodeCache;

// Returns the node under `key` if it has this hash, otherwise null.
using FindNode = std::function<Result<NodePtr>(BytesView key, const Hash& hash)>;

struct Trie {
  Suite suite = Suite::standard;
  Hash root = proof::empty_root(suite);
  FindNode find;                     // Reads the nodes that are in neither of the next two. It may be unset.
  std::vector<TrieDiffPtr> diffs;    // oldest first
  const NodeCache* cache = nullptr;  // Other threads may add to it meanwhile.
  Threads threads = {};              // An update of this trie runs on these.

  Trie after(TrieDiffPtr diff) const;
  NodePtr in_memory(BytesView key, const Hash& hash) const;  // Returns null if `find` would be needed.
  // Loads a node. Fails with not_found if it has since been replaced, or with an error of `find`.
  Result<NodePtr> node(BytesView key, const std::uint8_t* hash) const;
};

// Walks down one trie. It keeps alive the nodes that the returned children borrow from.
class Descent {
 public:
  Descent(const Trie& trie, const Owner& owner) : trie_(trie), owner_(owner) {}

  Result<Child> top(const Hash& root);
  // Loads `branch`, which is located at `nibbles`, and appends its extension to `nibbles`.
  Result<NodePtr> open(const Child& branch, Bytes& nibbles, Children& children);
  // Returns the leaf at `path`, if any. `nodes` receives the proof of inclusion or absence.
  Result<Child> find(const Hash& root, const Hash& path, proof::Nodes* nodes = nullptr);

 private:
  const Trie& trie_;
  const Owner owner_;
  std::vector<NodePtr> held_;
};

// The RLP of the extension above a branch.
Bytes extension_node(BytesView nibbles, BytesView branch_hash);

}  // namespace hanse::commitment
