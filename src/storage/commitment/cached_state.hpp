// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Uses the trie cache as the cache of the state. Trie nodes contain their leaves, so they can answer reads of accounts
// and slots, including reads of those that do not exist, without a second copy in memory.
#pragma once

#include <stop_token>

#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/nodes_on_ways.hpp"

namespace hanse::commitment {

// The inner optional is empty if the state has no such entry. The outer one is empty if the cache cannot tell.
using CachedValue = std::optional<std::optional<Bytes>>;

// Returns the flat state's values at `version`. The cache can answer only for the keys of accounts and slots. Keys that
// are read together are hashed with SIMD, and wait for memory together.
std::vector<CachedValue> read_cached(Suite suite, const NodeCache& cache, NodeCache::Version version,
                                     std::span<const BytesView> state_keys);

// Loads the stored nodes of `trie` into the cache until the cache is full, a read fails or a stop
// is requested. `trie` must be the state at some version of the cache, and `read` must read the database as it was
// then.
void preload(const Trie& trie, const ReadRows& read, NodeCache& cache, const std::stop_token& stop);

}  // namespace hanse::commitment
