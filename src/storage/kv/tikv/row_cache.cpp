// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/row_cache.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::size_t kEntryShareMax = 16;  // one row takes no more than this part of the cache

template <class Row>
std::size_t cost_of(const Row& row) {
  constexpr std::size_t kEntryBytes = 160;  // its nodes in the list and the map
  return kEntryBytes + row.key.size() + (row.value ? row.value->size() : 0);
}

}  // namespace

bool RowCache::find(BytesView key, Sequence sequence, std::optional<Bytes>& value) {
  const std::lock_guard lock(mutex_);
  const auto at = places_.find(as_text(key));
  if (at == places_.end() || at->second->since > sequence) return false;
  entries_.splice(entries_.begin(), entries_, at->second);
  value = at->second->value;
  return true;
}

void RowCache::put(const Change& row, Sequence since) {
  const std::lock_guard lock(mutex_);
  remove(row.key);
  if (cost_of(row) > bytes_max_ / kEntryShareMax) return;
  entries_.push_front({to_bytes(row.key), row.value ? std::optional(to_bytes(*row.value)) : std::nullopt, since});
  places_.emplace(as_text(entries_.front().key), entries_.begin());
  bytes_ += cost_of(row);
  while (bytes_ > bytes_max_) remove(entries_.back().key);
}

void RowCache::erase(BytesView key) {
  const std::lock_guard lock(mutex_);
  remove(key);
}

std::size_t RowCache::bytes() const {
  const std::lock_guard lock(mutex_);
  return bytes_;
}

void RowCache::remove(BytesView key) {
  const auto at = places_.find(as_text(key));
  if (at == places_.end()) return;
  const auto entry = at->second;
  bytes_ -= cost_of(*entry);
  places_.erase(at);
  entries_.erase(entry);
}

}  // namespace hanse::kv::tikv
