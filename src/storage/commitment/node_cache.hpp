// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A write-back cache of the decided state's trie nodes. Dirty nodes are saved by periodic checkpoints, so a node that
// changes in every block is written once per checkpoint. A node cannot be evicted until it has been saved.
//
// The cache links the newest nodes by their paths (linked_node.hpp). Undecided blocks never enter it, so a checkpoint
// sees exactly one decided version. The nodes that the last blocks replaced are kept for a while, for readers that are
// a little behind. One thread adds diffs, saves and trims. Any thread may read and preload.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <deque>
#include <mutex>
#include <shared_mutex>

#include "base/seeded_hash.hpp"
#include "storage/commitment/linked_node.hpp"
#include "storage/commitment/spare_nodes.hpp"
#include "storage/commitment/trie_diff.hpp"

namespace hanse::commitment {

struct LeafPath {
  Owner owner;
  Hash path;
};

class NodeCache {
 public:
  using Version = std::uint64_t;  // The number of diffs added so far.

  explicit NodeCache(std::size_t bytes_max);

  NodePtr find(BytesView key, const Hash& hash) const;  // Returns null on a miss.
  // The next two functions descend along all paths together, so that their CPU cache misses overlap.
  // Returns the deepest cached node on each path, or null if there is none or it has changed since `version`.
  std::vector<NodePtr> find_deepest(std::span<const LeafPath> paths, Version version) const;
  // Replaces `nodes` with the newest nodes from `first_level` down along these sorted paths, in the order of a
  // TrieDiff.
  void locate(const Owner& owner, std::span<const std::uint64_t> path_prefixes, std::size_t first_level,
              std::vector<ListedNode>& nodes) const;
  // Returns at least those nodes of a recent version that had not been saved then, or nothing if some are gone.
  std::optional<std::vector<TrieDiffPtr>> unsaved_at(Version version) const;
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
  // The nodes that one block replaced.
  struct Replaced {
    std::unique_ptr<TrieDiff> diff = std::make_unique<TrieDiff>();
    std::vector<std::uint32_t> lines;  // of each node
    std::size_t bytes = 0;
  };
  struct OwnerHash {
    std::size_t operator()(const Owner& owner) const { return owner ? seeded_hash(*owner) : 0; }
  };
  const LinkedNode* top_of(const Owner& owner) const;
  void replace(LinkedNode& top, const ListedNode& next, Replaced& replaced);
  void mark_changed(LinkedNode& position);
  std::shared_ptr<TrieDiff> changed_since(Version version) const;
  void evict(std::vector<NodePtr>& evicted);

  const std::size_t trail_bytes_max_, spare_bytes_max_, nodes_bytes_max_;
  mutable std::shared_mutex mutex_;
  boost::unordered_flat_map<Owner, LinkedNode, OwnerHash> tops_;
  std::deque<Replaced> trail_;
  mutable std::mutex spare_mutex_;
  mutable SpareNodes spare_;
  std::size_t nodes_bytes_ = 0, unsaved_bytes_ = 0, trail_bytes_ = 0;
  Version version_ = 0;
  Version taken_ = 0;     // Nodes up to this version have been handed to a checkpoint.
  Version saved_ = 0;     // Nodes up to this version are in the database.
  Version saved_at_ = 0;  // The version at which the last checkpoint was complete.
  Version oldest_ = 0;    // All nodes before this version have been evicted.
  bool has_evicted_ = false;
  bool may_evict_ = true;  // False from an eviction that found too little until the next checkpoint.
};

}  // namespace hanse::commitment
