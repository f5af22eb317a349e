// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node_cache.hpp"

#include <ranges>

namespace hanse::commitment {
namespace {

constexpr std::size_t kTrailBlocksMax = 128;  // A node that has been replaced is looked for in each.
constexpr std::size_t kTogether = 64;         // This many paths descend together.
constexpr std::size_t kLocatedLevels = 15;    // Deeper nodes are so rare that they are looked up one by one.
// Both hold a few large blocks. More would only spread the working set over more memory.
constexpr std::size_t kTrailBytesMax = 16u << 20, kSpareBytesMax = 16u << 20;
constexpr std::size_t kEvictedBytesMax = 32u << 20;  // Readers wait during an eviction.
constexpr std::size_t kTopBytes = 64;  // An entry of the table of tries takes this much more than a position.

// Includes the position itself, and the allocator's overhead for it.
std::size_t bytes_of(const LinkedNode& position) { return position.node() ? position.lines() * kLineBytes + 32 : 0; }

// `prefix` is the first eight bytes of a path.
std::size_t link_of(std::uint64_t prefix, std::size_t level) {
  return level == 0 ? 0 : prefix >> (64 - 4 * level) & 15;
}

// Moves each position down its path, one level per round, and calls visit(index, position) on the way. The memory of a
// position is requested one round before it is needed.
void descend(std::span<const LinkedNode*> positions, std::span<const std::uint64_t> prefixes, const auto& visit) {
  bool has_more = true;
  for (std::size_t level = 0; has_more && level < kLocatedLevels; ++level) {
    has_more = false;
    for (std::size_t i = 0; i < positions.size(); ++i) {
      if (positions[i] == nullptr) continue;
      visit(i, *positions[i]);
      positions[i] = positions[i]->child(link_of(prefixes[i], level));
      if (positions[i] == nullptr) continue;
      __builtin_prefetch(positions[i]);
      has_more = true;
    }
  }
}

// The same for any number of paths of one trie.
void descend(const LinkedNode& top, std::span<const std::uint64_t> prefixes, const auto& visit) {
  for (const auto some : prefixes | std::views::chunk(kTogether)) {
    std::array<const LinkedNode*, kTogether> positions;
    positions.fill(&top);
    descend(std::span(positions).first(some.size()), some, visit);
  }
}

// Visits parents first, and skips the positions below one for which `visit` returns false.
void walk(const LinkedNode& position, const auto& visit) {
  if (!visit(position)) return;
  for (const LinkedNode& child : position.children()) __builtin_prefetch(child.children().data());
  for (const LinkedNode& child : position.children()) walk(child, visit);
}

// Visits children first, and removes the positions that `visit` has left empty.
void prune(LinkedNode& position, const auto& visit) {
  for (const LinkedNode& child : position.children()) __builtin_prefetch(child.children().data());
  for (LinkedNode& child : position.children()) prune(child, visit);
  visit(position);
  position.remove_empty_children();
}

}  // namespace

NodeCache::NodeCache(std::size_t bytes_max)
    : trail_bytes_max_(std::min(bytes_max / 8, kTrailBytesMax)),
      spare_bytes_max_(std::min(bytes_max / 16, kSpareBytesMax)),
      nodes_bytes_max_(bytes_max - trail_bytes_max_ - spare_bytes_max_) {}

const LinkedNode* NodeCache::top_of(const Owner& owner) const {
  const auto top = tops_.find(owner);
  return top == tops_.end() ? nullptr : &top->second;
}

NodePtr NodeCache::find(BytesView key, const Hash& hash) const {
  const NodePath path(key);
  const std::shared_lock lock(mutex_);
  const LinkedNode* position = top_of(path.owner);
  for (std::size_t level = 0; position != nullptr && level < path.level; ++level)
    position = position->child(path.link(level));
  if (position == nullptr || !position->node()) return nullptr;
  if (position->node()->hash == hash) return position->node();
  for (const Replaced& replaced : trail_ | std::views::reverse)
    if (NodePtr node = replaced.diff->find(key, hash)) return node;
  return nullptr;
}

std::vector<NodePtr> NodeCache::find_deepest(std::span<const LeafPath> paths, Version version) const {
  std::vector<NodePtr> nodes;
  nodes.reserve(paths.size());
  for (const std::span<const LeafPath> some : paths | std::views::chunk(kTogether)) {
    std::array<const LinkedNode*, kTogether> positions, deepest{};
    std::array<std::uint64_t, kTogether> prefixes;
    const std::shared_lock lock(mutex_);
    for (std::size_t i = 0; i < some.size(); ++i) {
      positions[i] = top_of(some[i].owner);
      prefixes[i] = read_be<std::uint64_t>(some[i].path.bytes.data());
    }
    descend(std::span(positions).first(some.size()), prefixes, [&](std::size_t i, const LinkedNode& position) {
      if (position.is_live()) deepest[i] = position.version <= version ? &position : nullptr;
    });
    const auto found = std::span(deepest).first(some.size());
    for (const LinkedNode* position : found)
      if (position != nullptr) position->load_node();
    for (const LinkedNode* position : found) nodes.push_back(position != nullptr ? position->node() : nullptr);
  }
  return nodes;
}

void NodeCache::locate(const Owner& owner, std::span<const std::uint64_t> path_prefixes, std::size_t first_level,
                       std::vector<ListedNode>& nodes) const {
  nodes.clear();
  const std::shared_lock lock(mutex_);
  const LinkedNode* const top = top_of(owner);
  if (top == nullptr) return;
  descend(*top, path_prefixes, [](std::size_t, const LinkedNode&) {});
  std::vector<const LinkedNode*> found;
  found.reserve(4 * path_prefixes.size());
  std::array<const LinkedNode*, kLocatedLevels> previous{};
  for (const std::uint64_t prefix : path_prefixes) {
    const LinkedNode* position = top;
    for (std::size_t level = 0; position != nullptr && level < kLocatedLevels; ++level) {
      const bool is_new = std::exchange(previous[level], position) != position;
      if (is_new && level >= first_level && position->is_live()) found.push_back(position);
      position = position->child(link_of(prefix, level));
    }
  }
  for (const LinkedNode* position : found) position->load_node();
  for (const LinkedNode* position : found)
    nodes.push_back({position->node(), ListedNode::rank_of(position->node()->key())});
}

std::shared_ptr<TrieDiff> NodeCache::changed_since(Version version) const {
  constexpr std::size_t kAhead = 16;
  const auto diff = std::make_shared<TrieDiff>();
  std::vector<const Node*> nodes;
  for (const auto& [owner, top] : tops_) {
    nodes.clear();
    walk(top, [&](const LinkedNode& position) {
      if (position.version > version && position.node()) nodes.push_back(position.node().get());
      return position.version > version;
    });
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (i + kAhead < nodes.size()) fetch(nodes[i + kAhead], 2);
      diff->nodes.push_back({nodes[i], ListedNode::rank_of(nodes[i]->key())});
    }
    diff->end_trie(owner, diff->nodes.size() - nodes.size());
  }
  return diff;
}

std::optional<std::vector<TrieDiffPtr>> NodeCache::unsaved_at(Version version) const {
  const std::shared_lock lock(mutex_);
  if (version < saved_at_ || version_ - version > trail_.size()) return std::nullopt;
  std::vector<TrieDiffPtr> diffs;
  for (const Replaced& replaced : trail_ | std::views::drop(trail_.size() - (version_ - version)))
    diffs.push_back(std::make_shared<TrieDiff>(*replaced.diff));
  diffs.push_back(changed_since(saved_));
  return diffs;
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
  replaced.diff->nodes.reserve(diff.nodes.size());
  std::vector<std::uint64_t> prefixes;
  const std::lock_guard lock(mutex_);
  ++version_;
  for (const Owner& owner : diff.owners()) {
    if (!tops_.contains(owner)) nodes_bytes_ += kTopBytes;
    LinkedNode& top = tops_[owner];
    const std::size_t first = replaced.diff->nodes.size();
    for (const std::span<const ListedNode> some : diff.nodes_of(owner) | std::views::chunk(kTogether)) {
      prefixes.clear();
      for (std::size_t i = 0; i < some.size(); ++i) {
        fetch(some[i].node.get(), 2);
        if (i + 1 == some.size() || some[i + 1].level() <= some[i].level()) prefixes.push_back(some[i].rank);
      }
      descend(top, prefixes, [](std::size_t, const LinkedNode&) {});
      for (const ListedNode& next : some) replace(top, next, replaced);
    }
    replaced.diff->end_trie(owner, first);
  }
  if (2 * replaced.diff->nodes.size() < diff.nodes.size()) replaced.diff->nodes.shrink_to_fit();
  trail_bytes_ += replaced.bytes;
  trail_.push_back(std::move(replaced));
}

void NodeCache::mark_changed(LinkedNode& position) {
  if (position.version <= taken_) unsaved_bytes_ += bytes_of(position);
  position.version = version_;
}

void NodeCache::replace(LinkedNode& top, const ListedNode& next, Replaced& replaced) {
  const NodePath path(next.node->key());
  LinkedNode* position = &top;
  mark_changed(top);
  for (std::size_t level = 0; level < path.level; ++level) {
    position = &position->add_child(path.link(level));
    mark_changed(*position);
  }
  const std::size_t old_bytes = bytes_of(*position), old_lines = position->lines();
  if (NodePtr old = position->exchange(next.node)) {
    replaced.diff->nodes.push_back({std::move(old), next.rank});
    replaced.lines.push_back(static_cast<std::uint32_t>(old_lines));
    replaced.bytes += old_bytes;
  }
  nodes_bytes_ += bytes_of(*position) - old_bytes;
  unsaved_bytes_ += bytes_of(*position) - old_bytes;
}

// Until the first eviction, every key that has changed has a node, so a stored node without one is still current.
bool NodeCache::preload(std::span<const NodePtr> nodes) {
  const std::lock_guard lock(mutex_);
  if (has_evicted_ || nodes_bytes_ >= nodes_bytes_max_ - nodes_bytes_max_ / 16) return false;
  for (const NodePtr& node : nodes) {
    const NodePath path(node->key());
    if (!tops_.contains(path.owner)) nodes_bytes_ += kTopBytes;
    LinkedNode* position = &tops_[path.owner];
    for (std::size_t level = 0; level < path.level; ++level) position = &position->add_child(path.link(level));
    if (position->version != 0 || position->node()) continue;
    position->exchange(node);
    nodes_bytes_ += bytes_of(*position);
  }
  return true;
}

std::vector<NodePtr> NodeCache::take_unsaved() {
  const TrieDiffPtr unsaved = [&] {
    const std::shared_lock lock(mutex_);
    return changed_since(taken_);
  }();
  std::vector<NodePtr> nodes, deleted;
  nodes.reserve(unsaved->nodes.size());
  for (const Owner& owner : unsaved->owners() | std::views::reverse)
    for (const auto& [node, rank] : unsaved->nodes_of(owner) | std::views::reverse)
      (node->is_gone() ? deleted : nodes).push_back(node);
  nodes.append_range(deleted);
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
  std::vector<NodePtr> evicted;  // They are freed once readers no longer wait.
  {
    const std::lock_guard lock(mutex_);
    for (; trail_bytes_ > trail_bytes_max_ || trail_.size() > kTrailBlocksMax; trail_.pop_front()) {
      trail_bytes_ -= trail_.front().bytes;
      forgotten.push_back(std::move(trail_.front()));
    }
    if (nodes_bytes_ > nodes_bytes_max_ && may_evict_) evict(evicted);
  }
  SpareNodes spare;
  for (const auto& [diff, lines, bytes] : forgotten)
    for (std::size_t i = 0; i < lines.size(); ++i) spare.add(std::move(diff->nodes[i].node), lines[i]);
  add_spare(std::move(spare));
}

// The saved nodes are divided into classes by age. Within an age, nodes without children come first, because fewer keys
// need them. The first classes are evicted whole, and the next one in part.
void NodeCache::evict(std::vector<NodePtr>& evicted) {
  constexpr std::size_t kAgeCount = 256, kClassCount = 2 * kAgeCount;
  const Version versions_per_age = (saved_ - oldest_) / kAgeCount + 1;
  const auto class_of = [&](const LinkedNode& position) {
    if (position.version > saved_) return kClassCount;
    const std::size_t age = (std::max<Version>(position.version, oldest_) - oldest_) / versions_per_age;
    return 2 * age + (position.children().empty() ? 0 : 1);
  };
  std::array<std::size_t, kClassCount + 1> class_bytes{};
  for (const auto& [owner, top] : tops_)
    walk(top, [&](const LinkedNode& position) {
      class_bytes[class_of(position)] += bytes_of(position);
      return true;
    });
  std::size_t excess = nodes_bytes_ - nodes_bytes_max_ + std::min(nodes_bytes_max_ / 8, kEvictedBytesMax), last = 0;
  while (last + 1 < kClassCount && class_bytes[last] < excess) excess -= class_bytes[last++];
  auto owners = tops_ | std::views::keys | std::ranges::to<std::vector>();
  std::ranges::sort(owners);  // The table's order differs between processes, but simulations must be repeatable.
  for (const Owner& owner : owners)
    prune(tops_.at(owner), [&](LinkedNode& position) {
      const std::size_t age_class = class_of(position), bytes = bytes_of(position);
      if (bytes == 0 || age_class > last || (age_class == last && excess == 0)) return;
      if (age_class == last) excess -= std::min(excess, bytes);
      nodes_bytes_ -= bytes;
      evicted.push_back(position.exchange(nullptr));
    });
  nodes_bytes_ -= kTopBytes * erase_if(tops_, [](const auto& top) { return top.second.is_empty(); });
  oldest_ = std::min(oldest_ + last / 2 * versions_per_age, saved_);
  may_evict_ = excess == 0;
  has_evicted_ |= !evicted.empty();
}

}  // namespace hanse::commitment
