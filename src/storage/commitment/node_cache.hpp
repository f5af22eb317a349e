// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes of the decided state that are in memory. Each block replaces some; the store gets them only now and then,
// all together, so a node that changes with every block is written once. Until it is stored a node cannot be evicted.
//
// The nodes that the last blocks replaced are kept for a while, for readers that are a little behind. One thread
// changes the cache, any may read it.
#pragma once

#include <deque>
#include <shared_mutex>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

class NodeCache {
 public:
  explicit NodeCache(std::size_t bytes_max)
      : nodes_bytes_max_(bytes_max - bytes_max / 8), trail_bytes_max_(bytes_max / 8) {}

  NodePtr find(BytesView key, const Hash& hash) const;  // null: not in memory
  // Has the processor fetch the nodes with these hashes of their keys, all at once. Answers how many there are.
  std::size_t prefetch(std::span<const std::uint64_t> key_hashes) const;
  std::size_t bytes() const;

  void add(TrieDiffPtr diff);
  bool must_save() const { return nodes_bytes_ > nodes_bytes_max_ && unsaved_bytes_ > nodes_bytes_max_ / 4; }
  // The nodes that the store lacks, in the order of their keys. The caller writes them before its next trim().
  std::vector<NodePtr> take_unsaved();
  void trim();  // to the bound, as far as nodes are stored

 private:
  struct Entry {
    NodePtr node;
    std::uint32_t bytes = 0;  // its memory_bytes()
    std::uint32_t save = 0;   // the one that takes it to the store
  };
  // A bare hash is equal to each key that has it.
  struct Hasher : HashedKey::Hasher {
    using is_transparent = void;
    using HashedKey::Hasher::operator();
    std::size_t operator()(std::uint64_t hash) const { return hash; }
  };
  struct Equal : std::equal_to<HashedKey> {
    using is_transparent = void;
    using std::equal_to<HashedKey>::operator();
    bool operator()(std::uint64_t hash, const HashedKey& key) const { return hash == key.hash; }
  };
  void evict(std::uint32_t saved_before);

  const std::size_t nodes_bytes_max_, trail_bytes_max_;
  mutable std::shared_mutex mutex_;
  boost::unordered_flat_map<HashedKey, Entry, Hasher, Equal> nodes_;  // by the key in the node
  std::deque<TrieDiffPtr> trail_;
  std::size_t nodes_bytes_ = 0, unsaved_bytes_ = 0, trail_bytes_ = 0;
  std::uint32_t next_save_ = 1;
};

}  // namespace hanse::commitment
