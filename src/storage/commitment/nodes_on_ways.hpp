// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads trie nodes ahead, with one batched read per level. A depth-first trie update would otherwise wait for the
// database on every cache miss. This is only an optimisation: a node that it misses is read on demand.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "base/seeded_hash.hpp"
#include "storage/commitment/trie.hpp"

namespace hanse::commitment {

using ReadRows = std::function<Result<std::vector<std::optional<Bytes>>>(std::span<const Bytes> keys)>;
struct KeyHash {
  std::size_t operator()(std::string_view key) const { return seeded_hash(as_bytes(key)); }
};
using FoundNodes = boost::unordered_flat_map<std::string_view, NodePtr, KeyHash>;  // by the key in the node

// Returns the nodes that had to be read on the paths from the root to these state keys.
FoundNodes nodes_on_ways(const Trie& trie, std::span<const BytesView> rows, const ReadRows& read);

// Returns a trie that reads all those nodes on its first cache miss. `trie` must outlive the result.
Trie with_read_ahead(const Trie& trie, std::function<std::vector<BytesView>()> rows, ReadRows read);

}  // namespace hanse::commitment
