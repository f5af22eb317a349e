// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A hash index over an immutable list whose items have `node` and `key_hash`. Its four-byte cells fit in the CPU cache,
// which a table of the items would not.
#pragma once

#include <bit>
#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class NodeIndex {
 public:
  template <class Item>
  void make(const std::vector<Item>& items) {
    cells_.assign(std::bit_ceil(3 * items.size()), 0);
    for (std::uint32_t place = 0; const Item& item : items) {
      std::size_t cell = cell_of(item.key_hash);
      while (cells_[cell] != 0) cell = cell_of(cell + 1);
      cells_[cell] = ++place;
    }
  }

  // Returns null if no node has this key and hash.
  template <class Item>
  NodePtr find(const std::vector<Item>& items, const HashedKey& key, const Hash& hash) const {
    for (std::size_t cell = cell_of(key.hash); cells_[cell] != 0; cell = cell_of(cell + 1)) {
      const Item& item = items[cells_[cell] - 1];
      if (item.key_hash == key.hash && item.node->is(key.bytes, hash)) return item.node;
    }
    return nullptr;
  }

  std::size_t bytes() const { return cells_.size() * sizeof cells_[0]; }

 private:
  std::size_t cell_of(std::uint64_t number) const { return number & (cells_.size() - 1); }

  std::vector<std::uint32_t> cells_{0};  // One-based indices into the list.
};

}  // namespace hanse::commitment
