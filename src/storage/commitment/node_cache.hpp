// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A write-back cache of the decided state's trie nodes. Dirty nodes are saved periodically in one batch, so a node that
// changes in every block is written once per save. A dirty node cannot be evicted.
//
// The nodes that the last blocks replaced are kept for a while, for readers that are a little behind. One thread
// changes the cache, any may read it.
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <deque>
#include <mutex>
#include <shared_mutex>

#include "storage/commitment/spare_nodes.hpp"
#include "storage/commitment/trie_diff.hpp"

namespace hanse::commitment {

class NodeCache {
 public:
  explicit NodeCache(std::size_t bytes_max)
      : nodes_bytes_max_(bytes_max - bytes_max / 8 - bytes_max / 16),
        trail_bytes_max_(bytes_max / 8),
        spare_bytes_max_(bytes_max / 16) {}

  NodePtr find(BytesView key, const Hash& hash) const;  // Returns null on a miss.
  // Prefetches the nodes with these key hashes into the CPU cache, and returns how many were found.
  std::size_t prefetch(std::span<const std::uint64_t> key_hashes) const;
  std::size_t bytes() const;
  // Lends recycled memory to a trie update, which returns what it has not used through add_spare().
  SpareNodes take_spare() const;
  void add_spare(SpareNodes more) const;

  void add(const TrieDiff& diff);
  bool must_save() const { return nodes_bytes_ > nodes_bytes_max_ && unsaved_bytes_ > nodes_bytes_max_ / 4; }
  // Returns the dirty nodes, sorted by key. The caller must write them before its next trim().
  std::vector<NodePtr> take_unsaved();
  void trim();  // Evicts saved nodes until the cache is within its limit.

 private:
  struct Entry {
    std::uint64_t key_hash;
    mutable NodePtr node;  // replaced only by one with the same key
    mutable std::uint32_t lines;
    mutable std::uint32_t save;  // The number of the save that writes this node.
  };
  // A bare hash is equal to each key that has it.
  struct Hasher : HashedKey::Hasher {
    using is_transparent = void;
    using HashedKey::Hasher::operator();
    std::size_t operator()(const Entry& entry) const { return entry.key_hash; }
    std::size_t operator()(const TrieDiff::Written& written) const { return written.key_hash; }
    std::size_t operator()(std::uint64_t hash) const { return hash; }
  };
  struct Equal {
    using is_transparent = void;
    bool operator()(std::uint64_t hash, const Entry& entry) const { return hash == entry.key_hash; }
    bool operator()(const HashedKey& key, const Entry& entry) const {
      return key.hash == entry.key_hash && equal(key.bytes, entry.node->key());
    }
    // Comparing the pointers first avoids a cache miss on the key.
    bool operator()(const TrieDiff::Written& written, const Entry& entry) const {
      return written.key_hash == entry.key_hash &&
             (written.was == entry.node || equal(written.node->key(), entry.node->key()));
    }
    bool operator()(const Entry& one, const Entry& entry) const {
      return one.key_hash == entry.key_hash && equal(one.node->key(), entry.node->key());
    }
  };
  // The nodes that one block replaced.
  struct Replaced {
    std::vector<Entry> entries;
    NodeIndex index;
    std::size_t bytes = 0;
  };
  void insert(const TrieDiff::Written& written, Replaced& replaced);
  Entry entry_for(const TrieDiff::Written& written);  // and counts its bytes
  void replace(const Entry& entry, Entry next, Replaced& replaced);
  void evict(std::uint32_t saved_before);

  const std::size_t nodes_bytes_max_, trail_bytes_max_, spare_bytes_max_;
  mutable std::shared_mutex mutex_;
  boost::unordered_flat_set<Entry, Hasher, Equal> nodes_;
  std::deque<Replaced> trail_;
  mutable std::mutex spare_mutex_;
  mutable SpareNodes spare_;
  std::size_t nodes_bytes_ = 0, unsaved_bytes_ = 0, trail_bytes_ = 0;
  std::uint32_t next_save_ = 1;
};

}  // namespace hanse::commitment
