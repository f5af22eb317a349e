// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/storage/sorter.hpp"

#include <algorithm>
#include <queue>

#include "apps/reconcile/storage/packing.hpp"

namespace hanse::reconcile {

void Sorter::add(std::string_view item) {
  if (items_.size() + item.size() + (entries_.size() * sizeof(Entry)) > memory_bytes_) write_run();
  // One reservation avoids holding two copies while the buffer grows. Untouched pages cost nothing.
  if (items_.size() > memory_bytes_ / 64) items_.reserve(memory_bytes_);
  entries_.push_back(
      {peek<std::uint64_t>(item), static_cast<std::uint32_t>(items_.size()), static_cast<std::uint32_t>(item.size())});
  items_ += item;
}

void Sorter::sort_entries() {
  std::sort(entries_.begin(), entries_.end(), [&](const Entry& a, const Entry& b) {
    return a.prefix != b.prefix ? a.prefix < b.prefix : item_of(a) < item_of(b);
  });
}

void Sorter::write_run() {
  if (entries_.empty()) return;
  sort_entries();
  constexpr std::size_t kPrefetchDistance = 8;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    if (i + kPrefetchDistance < entries_.size()) {
      const std::string_view upcoming = item_of(entries_[i + kPrefetchDistance]);
      __builtin_prefetch(&upcoming.front());
      __builtin_prefetch(&upcoming[upcoming.size() / 2]);
      __builtin_prefetch(&upcoming.back());
    }
    runs_.add(item_of(entries_[i]));
  }
  run_ends_.push_back(runs_.size_bytes());
  entries_.clear();
  items_.clear();
}

Result<void> Sorter::for_each(const ItemVisitor& visit) {
  if (run_ends_.empty()) {
    sort_entries();
    for (const Entry& entry : entries_) TRY(visit(item_of(entry)));
    return {};
  }
  write_run();
  items_.shrink_to_fit();
  entries_.shrink_to_fit();
  return merge_runs(visit);
}

Result<void> Sorter::merge_runs(const ItemVisitor& visit) const {
  using Head = std::pair<std::string_view, std::size_t>;
  std::priority_queue<Head, std::vector<Head>, std::greater<>> heads;
  std::vector<Spool::Cursor> cursors;
  cursors.reserve(run_ends_.size());
  for (std::size_t run = 0; run < run_ends_.size(); ++run) {
    cursors.emplace_back(runs_, run == 0 ? 0 : run_ends_[run - 1], run_ends_[run]);
    heads.emplace(TRY(cursors.back().next()), run);
  }
  while (!heads.empty()) {
    const auto [item, run] = heads.top();
    heads.pop();
    TRY(visit(item));
    const std::string_view next = TRY(cursors[run].next());
    if (!next.empty()) heads.emplace(next, run);
  }
  return {};
}

}  // namespace hanse::reconcile
