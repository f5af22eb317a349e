// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one block changes in the tries.
#pragma once

#include <memory>
#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class TrieDiff {
 public:
  struct Written {
    NodePtr node;
    std::uint64_t key_hash;
    NodePtr was;  // under that key; null where there was none
  };

  ~TrieDiff();

  void index();                                                // once `nodes` is complete, before find()
  NodePtr find(const HashedKey& key, const Hash& hash) const;  // null: it has no such node

  Hash root;
  std::vector<Written> nodes;  // their keys differ
  Bytes keys;                  // of the state's changed leaves, each after its size (sized.hpp)
  std::size_t key_count = 0;

 private:
  std::vector<std::uint32_t> places_;  // in `nodes`, counted from 1; each in the first free cell from its key's hash on
};
using TrieDiffPtr = std::shared_ptr<const TrieDiff>;  // owners: the executed proposal and its children

}  // namespace hanse::commitment
