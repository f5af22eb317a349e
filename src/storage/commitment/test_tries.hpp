// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tries whose nodes are stored in a map, for tests.
#pragma once

#include "storage/commitment/state_trie.hpp"

namespace hanse::commitment {

// Keeps nodes as rows, so that each is parsed again when it is read.
struct StoredTries {
  explicit StoredTries(Suite suite = Suite::standard) : trie{suite} {
    trie.find = [this, suite](BytesView key, const Hash& hash) {
      const auto row = rows.find(to_bytes(key));
      const NodePtr node = row == rows.end() ? nullptr : Node::parse(suite, key, row->second);
      return node && node->hash == hash ? node : nullptr;
    };
  }
  void save(const Node& node) {
    if (node.is_gone()) rows.erase(to_bytes(node.key()));
    else rows[to_bytes(node.key())] = to_bytes(node.row());
  }
  TrieDiffPtr add(const state::StateDiff& changes) {
    TrieDiffPtr diff = commit(trie, changes).value();
    for (const ListedNode& listed : diff->nodes) save(*listed.node);
    trie.root = diff->root;
    return diff;
  }
  std::map<Bytes, Bytes> rows;
  Trie trie;
};

}  // namespace hanse::commitment
