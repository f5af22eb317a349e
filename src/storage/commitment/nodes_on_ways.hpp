// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A fold goes down depth first, and would wait for the store once for each node that is not in memory. Here those nodes
// are found beforehand, with one read for each level. No result depends on it: what it misses is read as ever.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "storage/commitment/trie.hpp"

namespace hanse::commitment {

using ReadRows = std::function<Result<std::vector<std::optional<Bytes>>>(std::span<const Bytes> keys)>;
using FoundNodes = boost::unordered_flat_map<HashedKey, NodePtr, HashedKey::Hasher>;  // by the key in the node

// The nodes between the root and the leaves of these rows of the state, as far as they had to be read.
FoundNodes nodes_on_ways(const Trie& trie, std::span<const BytesView> rows, const ReadRows& read);

// `trie`, which reads those nodes when it first misses one in memory. It outlives the answer.
Trie reading_together(const Trie& trie, std::function<std::vector<BytesView>()> rows, ReadRows read);

}  // namespace hanse::commitment
