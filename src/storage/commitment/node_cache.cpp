// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node_cache.hpp"

#include <mutex>
#include <ranges>

namespace hanse::commitment {
namespace {

constexpr std::size_t kTrailBlocksMax = 128;  // a node that is not in memory is looked for in each

}  // namespace

NodePtr NodeCache::find(BytesView key, const Hash& hash) const {
  const HashedKey hashed(key);
  const std::shared_lock lock(mutex_);
  const auto latest = nodes_.find(hashed);
  if (latest == nodes_.end()) return nullptr;
  if (latest->second.node->hash == hash) return latest->second.node;
  for (const TrieDiffPtr& diff : trail_ | std::views::reverse)
    if (const auto found = diff->nodes.find(hashed); found != diff->nodes.end())
      if (const NodePtr& before = found->second.before; before && before->hash == hash) return before;
  return nullptr;
}

std::size_t NodeCache::prefetch(std::span<const std::uint64_t> key_hashes) const {
  constexpr std::size_t kCacheLine = 64, kBytesMax = 2'048, kTogether = 32;
  const std::shared_lock lock(mutex_);
  std::size_t all = 0;
  for (std::size_t first = 0; first < key_hashes.size(); first += kTogether) {
    std::array<const Entry*, kTogether> entries;  // found first: the searches then overlap
    std::size_t count = 0;
    for (const std::uint64_t hash : key_hashes.subspan(first, std::min(kTogether, key_hashes.size() - first)))
      if (const auto found = nodes_.find(hash); found != nodes_.end()) entries[count++] = &found->second;
    for (const Entry* entry : std::span(entries).first(count))
      for (std::size_t at = 0; at < std::min<std::size_t>(entry->bytes, kBytesMax); at += kCacheLine)
        __builtin_prefetch(reinterpret_cast<const char*>(entry->node.get()) + at);
    all += count;
  }
  return all;
}

std::size_t NodeCache::bytes() const {
  const std::shared_lock lock(mutex_);
  return nodes_bytes_ + trail_bytes_;
}

void NodeCache::add(TrieDiffPtr diff) {
  constexpr int kAhead = 8;  // the nodes lie all over the memory, and waiting for them is most of the work
  auto ahead = diff->nodes.begin();
  const auto fetch_next = [&] {
    if (ahead == diff->nodes.end()) return;
    __builtin_prefetch(ahead->second.before.get()), __builtin_prefetch(ahead->second.after.get());
    ++ahead;
  };
  for (int i = 0; i < kAhead; ++i) fetch_next();
  const std::lock_guard lock(mutex_);
  for (const auto& [key, change] : diff->nodes) {
    fetch_next();
    const std::size_t bytes = change.after->memory_bytes();
    nodes_bytes_ += bytes, unsaved_bytes_ += bytes;
    const auto [at, is_new] = nodes_.try_emplace(key);
    Entry& entry = at->second;
    if (!is_new) {
      nodes_bytes_ -= entry.bytes;
      if (entry.save == next_save_) unsaved_bytes_ -= entry.bytes;
      const_cast<HashedKey&>(at->first) = key;  // the same bytes, in the node that stays
    }
    entry = {change.after, static_cast<std::uint32_t>(bytes), next_save_};
  }
  trail_bytes_ += diff->memory_bytes;
  trail_.push_back(std::move(diff));
}

std::vector<NodePtr> NodeCache::take_unsaved() {
  std::vector<std::pair<std::string_view, const Node*>> unsaved;
  for (const auto& [key, entry] : nodes_)
    if (entry.save == next_save_) unsaved.emplace_back(as_text(key.bytes), entry.node.get());
  std::ranges::sort(unsaved);
  std::vector<NodePtr> nodes;
  nodes.reserve(unsaved.size());
  for (const auto& [key, node] : unsaved) nodes.emplace_back(node);
  ++next_save_, unsaved_bytes_ = 0;
  return nodes;
}

// What has not changed since the save before the last goes first.
void NodeCache::trim() {
  std::vector<TrieDiffPtr> forgotten;  // freed outside the lock
  const std::lock_guard lock(mutex_);
  for (; trail_bytes_ > trail_bytes_max_ || trail_.size() > kTrailBlocksMax; trail_.pop_front()) {
    trail_bytes_ -= trail_.front()->memory_bytes;
    forgotten.push_back(std::move(trail_.front()));
  }
  if (nodes_bytes_ <= nodes_bytes_max_ || nodes_bytes_ == unsaved_bytes_) return;
  evict(next_save_ - 1);
  evict(next_save_);
}

void NodeCache::evict(std::uint32_t saved_before) {
  const std::size_t goal = nodes_bytes_max_ - nodes_bytes_max_ / 4;
  boost::unordered::erase_if(nodes_, [&](const auto& one) {
    const bool goes = nodes_bytes_ > goal && one.second.save < saved_before;
    if (goes) nodes_bytes_ -= one.second.bytes;
    return goes;
  });
}

}  // namespace hanse::commitment
