// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/trie_diff.hpp"

#include <bit>

namespace hanse::commitment {

TrieDiff::~TrieDiff() {
  for (const Written& written : nodes) fetch(written.node.get()), fetch(written.was.get());
}

void TrieDiff::index() {
  places_.assign(std::bit_ceil(3 * nodes.size()), 0);
  const std::size_t mask = places_.size() - 1;
  for (std::uint32_t place = 0; const Written& written : nodes) {
    std::size_t cell = written.key_hash & mask;
    while (places_[cell] != 0) cell = (cell + 1) & mask;
    places_[cell] = ++place;
  }
}

NodePtr TrieDiff::find(const HashedKey& key, const Hash& hash) const {
  const std::size_t mask = places_.size() - 1;
  for (std::size_t cell = key.hash & mask; places_[cell] != 0; cell = (cell + 1) & mask) {
    const Written& written = nodes[places_[cell] - 1];
    if (written.key_hash == key.hash && written.node->is(key.bytes, hash)) return written.node;
  }
  return nullptr;
}

}  // namespace hanse::commitment
