// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A write-back cache of the decided state's trie nodes. Dirty nodes are saved by periodic checkpoints, so a node that
// changes in every block is written once per checkpoint. A node cannot be evicted until it has been saved.
//
// The cache holds the newest node for each key, with the version that created it. The nodes that the last blocks
// replaced are kept for a while, for readers that are a little behind. One thread adds diffs, saves and trims. Any
// thread may read and preload.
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
  using Version = std::uint64_t;  // The number of diffs added so far.

  explicit NodeCache(std::size_t bytes_max);

  NodePtr find(BytesView key, const Hash& hash) const;  // Returns null on a miss.
  // Returns the deepest cached node on a path, or null if there is none or it has changed since `version`.
  NodePtr find_deepest(const Owner& owner, const Hash& path, Version version) const;
  // Returns at least those nodes of a recent version that had not been saved then, or null if some are gone.
  TrieDiffPtr unsaved_at(Version version) const;
  // Prefetches the nodes with these key hashes into the CPU cache, and returns how many were found.
  std::size_t prefetch(std::span<const std::uint64_t> key_hashes) const;
  std::size_t bytes() const;
  // Lends recycled memory to a trie update, which returns what it has not used through add_spare().
  SpareNodes take_spare() const;
  void add_spare(SpareNodes more) const;

  void add(const TrieDiff& diff);
  // Adds stored nodes of the trie at any version, except those whose key a diff has changed. Returns false, and adds
  // nothing, once the cache is nearly full or has evicted a node.
  bool preload(std::span<const NodePtr> nodes);
  Version version() const { return version_; }
  std::size_t unsaved_bytes() const { return unsaved_bytes_; }
  // A third of the cache is left for the nodes that change while the checkpoint is being written.
  bool must_save() const { return unsaved_bytes_ > nodes_bytes_max_ / 3 * 2; }
  // Returns the dirty nodes. Each comes after all nodes that it refers to, and deleted nodes come last.
  std::vector<NodePtr> take_unsaved();
  void mark_saved(Version version);  // Call this once the nodes taken at `version` have been written.
  void trim();  // Evicts the saved nodes that changed longest ago until the cache is within its limit.

 private:
  struct Entry {
    std::uint64_t key_hash;
    mutable NodePtr node;  // replaced only by one with the same key
    mutable std::uint64_t lines : 24;
    mutable Version version : 40;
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
  void replace(const Entry& entry, const NodePtr& next, Replaced& replaced);
  void count_unsaved(const Node& node);
  void evict();

  const std::size_t trail_bytes_max_, spare_bytes_max_, nodes_bytes_max_;
  mutable std::shared_mutex mutex_;
  boost::unordered_flat_set<Entry, Hasher, Equal> nodes_;
  std::deque<Replaced> trail_;
  mutable std::mutex spare_mutex_;
  mutable SpareNodes spare_;
  std::size_t nodes_bytes_ = 0, unsaved_bytes_ = 0, trail_bytes_ = 0;
  Version version_ = 0;
  Version taken_ = 0;     // Entries up to this version have been handed to a checkpoint.
  Version saved_ = 0;     // Entries up to this version are in the database.
  Version saved_at_ = 0;  // The version at which the last checkpoint was complete.
  bool has_evicted_ = false;
  bool may_evict_ = true;  // False from an eviction that found nothing until the next checkpoint.
};

}  // namespace hanse::commitment
