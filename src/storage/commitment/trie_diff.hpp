// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one block changes in the tries.
#pragma once

#include <memory>
#include <vector>

#include "storage/commitment/node_index.hpp"

namespace hanse::commitment {

class TrieDiff {
 public:
  struct Written {
    NodePtr node;
    std::uint64_t key_hash;
    NodePtr was;  // The previous node under this key, or null.
  };

  ~TrieDiff() {
    for (const Written& written : nodes) {
      fetch(written.node.get());
      fetch(written.was.get());
    }
  }

  void index() { index_.make(nodes); }  // Call this once `nodes` is complete.
  NodePtr find(const HashedKey& key, const Hash& hash) const { return index_.find(nodes, key, hash); }

  Hash root;
  std::vector<Written> nodes;  // their keys differ
  Bytes keys;                  // The length-prefixed state keys of the changed leaves (sized.hpp).
  std::size_t key_count = 0;

 private:
  NodeIndex index_;
};
using TrieDiffPtr = std::shared_ptr<const TrieDiff>;  // owners: the executed proposal and its children

}  // namespace hanse::commitment
