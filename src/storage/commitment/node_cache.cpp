// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node_cache.hpp"

#include <bit>
#include <ranges>

#include "storage/commitment/hash_plan.hpp"

namespace hanse::commitment {
namespace {

constexpr std::size_t kTrailBlocksMax = 128;  // a node that has been replaced is looked for in each
constexpr std::size_t kTogether = 32;         // Lookups are batched so that their cache misses overlap.
constexpr std::size_t kFetchedLinesMax = 32;
// Both hold a few large blocks. More would only spread the working set over more memory.
constexpr std::size_t kTrailBytesMax = 16u << 20, kSpareBytesMax = 16u << 20;
constexpr std::size_t kEvictedBytesMax = 32u << 20;  // Readers wait during an eviction.

// Includes the node's hash table entry.
std::size_t bytes_of(std::size_t lines) { return lines * kLineBytes + 48; }

// A checkpoint writes storage tries before the account trie, each from its deepest level to its top node.
constexpr std::size_t kLevels = kPathNibbles + 1;
std::size_t write_rank(const Node& node) {
  if (node.is_gone()) return 2 * kLevels;
  const bool is_of_accounts = node.key()[1] == 0;
  return (is_of_accounts ? kLevels : 0) + (node.is_top() ? kPathNibbles : kPathNibbles - 1 - node.key().back());
}

}  // namespace

NodeCache::NodeCache(std::size_t bytes_max)
    : trail_bytes_max_(std::min(bytes_max / 8, kTrailBytesMax)),
      spare_bytes_max_(std::min(bytes_max / 16, kSpareBytesMax)),
      nodes_bytes_max_(bytes_max - trail_bytes_max_ - spare_bytes_max_) {}

NodePtr NodeCache::find(BytesView key, const Hash& hash) const {
  const HashedKey hashed(key);
  const std::shared_lock lock(mutex_);
  const auto latest = nodes_.find(hashed);
  if (latest == nodes_.end()) return nullptr;
  if (latest->node->hash == hash) return latest->node;
  for (const Replaced& replaced : trail_ | std::views::reverse)
    if (NodePtr node = replaced.index.find(replaced.entries, hashed, hash)) return node;
  return nullptr;
}

// Paths are hashes, so the cache's size tells at which depth most of the largest trie's paths end. The search goes
// upwards from there, because a lookup that misses touches much less memory than one that hits. Deeper levels are tried
// only if the path does not end in a leaf.
NodePtr NodeCache::find_deepest(const Owner& owner, const Hash& path, Version version) const {
  constexpr int kTop = -1, kDeeperLevels = 3;
  std::array<std::uint8_t, 16> nibbles;
  for (std::size_t i = 0; i < nibbles.size(); ++i) nibbles[i] = nibble_at(path.bytes.data(), i);
  const auto search = [&](int deepest, int shallowest) -> const Entry* {
    for (int depth = deepest; depth >= shallowest; --depth) {
      const NodeKey key = depth == kTop ? NodeKey(owner) : NodeKey(owner, BytesView(nibbles).first(depth));
      const auto found = nodes_.find(HashedKey(key).hash);
      if (found == nodes_.end()) continue;
      fetch(found->node.get(), std::min<std::size_t>(found->lines, kFetchedLinesMax));
      if (!found->node->is_gone() && equal(found->node->key(), key)) return &*found;
    }
    return nullptr;
  };
  const auto ends_in_leaf = [&](const Node& node) {
    const unsigned leaves = read_be<std::uint16_t>(node.row().data() + 2);
    return (leaves >> (node.is_top() ? 0 : nibbles[node.key().back()]) & 1) != 0;
  };
  const std::shared_lock lock(mutex_);
  const int usual_depth = static_cast<int>(std::bit_width(nodes_.size()) + 2) / 4;
  const Entry* found = search(usual_depth, kTop);
  if (found != nullptr && !ends_in_leaf(*found->node))
    if (const Entry* deeper = search(usual_depth + kDeeperLevels, usual_depth + 1)) found = deeper;
  return found != nullptr && found->version <= version ? found->node : nullptr;
}

TrieDiffPtr NodeCache::unsaved_at(Version version) const {
  const auto unsaved = std::make_shared<TrieDiff>();
  const auto add_unsaved = [&](const Entry& entry) {
    if (entry.version > saved_ && entry.version <= version) unsaved->nodes.push_back({entry.node, entry.key_hash, {}});
  };
  {
    const std::shared_lock lock(mutex_);
    if (version < saved_at_ || version_ - version > trail_.size()) return nullptr;
    std::ranges::for_each(nodes_, add_unsaved);
    for (std::size_t i = trail_.size() - (version_ - version); i < trail_.size(); ++i)
      std::ranges::for_each(trail_[i].entries, add_unsaved);
  }
  unsaved->index();
  return unsaved;
}

std::size_t NodeCache::prefetch(std::span<const std::uint64_t> key_hashes) const {
  const std::shared_lock lock(mutex_);
  std::size_t all = 0;
  for (std::size_t first = 0; first < key_hashes.size(); first += kTogether) {
    std::array<const Entry*, kTogether> entries;
    std::size_t count = 0;
    for (const std::uint64_t hash : key_hashes.subspan(first, std::min(kTogether, key_hashes.size() - first)))
      if (const auto found = nodes_.find(hash); found != nodes_.end()) entries[count++] = &*found;
    for (const Entry* entry : std::span(entries).first(count))
      fetch(entry->node.get(), std::min<std::size_t>(entry->lines, kFetchedLinesMax));
    all += count;
  }
  return all;
}

std::size_t NodeCache::bytes() const {
  const std::shared_lock lock(mutex_);
  const std::lock_guard spare_lock(spare_mutex_);
  return nodes_bytes_ + trail_bytes_ + spare_.bytes();
}

SpareNodes NodeCache::take_spare() const {
  const std::lock_guard lock(spare_mutex_);
  return std::exchange(spare_, {});
}

void NodeCache::add_spare(SpareNodes more) const {
  const std::lock_guard lock(spare_mutex_);
  spare_.add(std::move(more));
  spare_.shrink_to(spare_bytes_max_);
}

void NodeCache::add(const TrieDiff& diff) {
  Replaced replaced;
  const std::lock_guard lock(mutex_);
  ++version_;
  replaced.entries.reserve(std::min(diff.nodes.size(), nodes_.size()));
  for (std::size_t first = 0; first < diff.nodes.size(); first += kTogether) {
    const auto some = std::span(diff.nodes).subspan(first, std::min(kTogether, diff.nodes.size() - first));
    std::array<const Entry*, kTogether> entries;
    for (std::size_t i = 0; i < some.size(); ++i) {
      fetch(some[i].node.get());
      const auto found = nodes_.find(some[i]);
      entries[i] = found == nodes_.end() ? nullptr : &*found;
    }
    for (std::size_t i = 0; i < some.size(); ++i)
      if (entries[i] != nullptr) replace(*entries[i], some[i].node, replaced);
    for (std::size_t i = 0; i < some.size(); ++i)  // last, as it may move the entries
      if (entries[i] == nullptr) insert(some[i], replaced);
  }
  if (2 * replaced.entries.size() < replaced.entries.capacity()) replaced.entries.shrink_to_fit();
  replaced.index.make(replaced.entries);
  replaced.bytes += replaced.index.bytes();
  trail_bytes_ += replaced.bytes;
  trail_.push_back(std::move(replaced));
}

void NodeCache::insert(const TrieDiff::Written& written, Replaced& replaced) {
  nodes_.insert({written.key_hash, written.node, written.node->lines(), version_});
  count_unsaved(*written.node);
  if (!written.was) return;
  const std::size_t lines = written.was->lines();  // It was read from the database.
  replaced.entries.push_back({written.key_hash, written.was, lines, 0});
  replaced.bytes += bytes_of(lines);
}

void NodeCache::count_unsaved(const Node& node) {
  nodes_bytes_ += bytes_of(node.lines());
  unsaved_bytes_ += bytes_of(node.lines());
}

void NodeCache::replace(const Entry& entry, const NodePtr& next, Replaced& replaced) {
  const std::size_t bytes = bytes_of(entry.lines);
  nodes_bytes_ -= bytes;
  replaced.bytes += bytes;
  if (entry.version > taken_) unsaved_bytes_ -= bytes;
  replaced.entries.push_back({entry.key_hash, std::exchange(entry.node, next), entry.lines, entry.version});
  entry.lines = next->lines();
  entry.version = version_;
  count_unsaved(*next);
}

// Until the first eviction, every key that has changed has an entry, so a node without one is still current.
bool NodeCache::preload(std::span<const NodePtr> nodes) {
  const std::lock_guard lock(mutex_);
  if (has_evicted_ || nodes_bytes_ >= nodes_bytes_max_ - nodes_bytes_max_ / 16) return false;
  for (const NodePtr& node : nodes)
    if (nodes_.insert({HashedKey(node->key()).hash, node, node->lines(), 0}).second)
      nodes_bytes_ += bytes_of(node->lines());
  return true;
}

std::vector<NodePtr> NodeCache::take_unsaved() {
  std::vector<const Node*> unsaved;
  {
    const std::shared_lock lock(mutex_);
    for (const Entry& entry : nodes_)
      if (entry.version > taken_) unsaved.push_back(entry.node.get());
  }
  // The table's order differs between processes. Sorting keeps simulations repeatable, but would delay a large chain.
  constexpr std::size_t kSortedMax = 10'000;
  if (unsaved.size() <= kSortedMax)
    std::ranges::sort(unsaved, {}, [](const Node* node) { return as_text(node->key()); });
  std::array<std::vector<NodePtr>, 2 * kLevels + 1> by_rank;
  for (std::size_t i = 0; i < unsaved.size(); ++i) {
    if (i + kTogether < unsaved.size()) fetch(unsaved[i + kTogether], 2);
    by_rank[write_rank(*unsaved[i])].emplace_back(unsaved[i]);
  }
  std::vector<NodePtr> nodes;
  nodes.reserve(unsaved.size());
  for (std::vector<NodePtr>& level : by_rank) std::ranges::move(level, std::back_inserter(nodes));
  taken_ = version_;
  unsaved_bytes_ = 0;
  return nodes;
}

void NodeCache::mark_saved(Version version) {
  const std::lock_guard lock(mutex_);
  saved_ = version;
  saved_at_ = version_;
  may_evict_ = true;
}

void NodeCache::trim() {
  std::vector<Replaced> forgotten;
  {
    const std::lock_guard lock(mutex_);
    for (; trail_bytes_ > trail_bytes_max_ || trail_.size() > kTrailBlocksMax; trail_.pop_front()) {
      trail_bytes_ -= trail_.front().bytes;
      forgotten.push_back(std::move(trail_.front()));
    }
    while (nodes_bytes_ > nodes_bytes_max_ && may_evict_) evict();
  }
  SpareNodes spare;
  for (Replaced& replaced : forgotten)
    for (Entry& entry : replaced.entries) spare.add(std::move(entry.node), entry.lines);
  add_spare(std::move(spare));
}

// The first entries of a hash table are a random sample, from which the age limit is estimated. The low bits of the
// hash break ties, so that all parts of the table lose entries evenly.
void NodeCache::evict() {
  constexpr std::size_t kSampleSize = 1'024;
  const auto recency = [](const Entry& entry) { return Version{entry.version} << 16 | (entry.key_hash & 0xffff); };
  std::vector<std::uint64_t> sample;
  std::size_t seen = 0;
  for (auto entry = nodes_.begin(); entry != nodes_.end() && sample.size() < kSampleSize; ++entry, ++seen)
    if (entry->version <= saved_) sample.push_back(recency(*entry));
  may_evict_ = !sample.empty();
  if (sample.empty()) return;
  const std::size_t excess = nodes_bytes_ - nodes_bytes_max_ + std::min(nodes_bytes_max_ / 8, kEvictedBytesMax);
  std::ranges::sort(sample);
  const std::uint64_t limit = sample[std::min(seen * excess / nodes_bytes_, sample.size() - 1)];
  for (auto next = nodes_.begin(); next != nodes_.end();) {
    const auto entry = next++;
    if (recency(*entry) > limit) continue;
    nodes_bytes_ -= bytes_of(entry->lines);
    nodes_.erase(entry);
  }
  has_evicted_ = true;
}

}  // namespace hanse::commitment
