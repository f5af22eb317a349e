// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tries of one state, to be read by one thread at a time: a root, and the way to its nodes.
#pragma once

#include <functional>

#include "storage/commitment/leaf.hpp"
#include "storage/commitment/trie_diff.hpp"

namespace hanse::commitment {

class NodeCache;

// The node under `key` if it has that hash, else null.
using FindNode = std::function<Result<NodePtr>(BytesView key, const Hash& hash)>;

struct Trie {
  Suite suite = Suite::standard;
  Hash root = proof::empty_root(suite);
  FindNode find;                     // none: there are no nodes but those of the diffs
  std::vector<TrieDiffPtr> diffs;    // on top of those
  const NodeCache* cache = nullptr;  // where `find` looks first, if anywhere: it is told what will be asked

  Trie after(TrieDiffPtr diff) const;
  // Errors: not_found where the node has been replaced since, and those of `find`.
  Result<NodePtr> node(BytesView key, const std::uint8_t* hash) const;
};

// A way down one trie from its top. It keeps the nodes that the children it has given borrow from.
class Descent {
 public:
  Descent(const Trie& trie, const Owner& owner) : trie_(trie), owner_(owner) {}

  Result<Child> top(const Hash& root);
  // Of `branch`, which stands below `nibbles`; its extension is added to these.
  Result<NodePtr> open(const Child& branch, Bytes& nibbles, Children& children);
  // The leaf at `path` if there is one; `nodes` gets the proof of that.
  Result<Child> find(const Hash& root, const Hash& path, proof::Nodes* nodes = nullptr);

 private:
  const Trie& trie_;
  const Owner owner_;
  std::vector<NodePtr> held_;
};

// The RLP of the extension above a branch.
Bytes extension_node(BytesView nibbles, BytesView branch_hash);

}  // namespace hanse::commitment
