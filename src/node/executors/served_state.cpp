// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/served_state.hpp"

#include <algorithm>
#include <ranges>

#include "node/executors/check_result.hpp"

namespace hanse::node::executors {
namespace {

constexpr std::size_t kDiffsMax = 256, kDiffBytesMax = 32u << 20, kWayBytesMax = 8u << 20;

std::unexpected<Error> job_is_over() { return fail(Code::not_found, "the job has ended"); }

bool has_short_value(BytesView key) { return key[0] == 'a' || key[0] == 's'; }

// The previous values take about as much space as the new ones.
std::size_t bytes_of(const state::StateDiff& diff) { return 2 * diff.messages().bytes.size(); }

}  // namespace

Result<trace_process::Rows> ServedState::rows(std::span<const Bytes> keys) const {
  if (keys.size() > kRowsMax) return fail(Code::too_large, "requested {} keys; the limit is {}", keys.size(), kRowsMax);
  // The ledger keeps its own rows in the same store.
  if (!std::ranges::all_of(keys, is_state_key)) return fail(Code::bad_request, "invalid state key");
  if (has_ended_) return job_is_over();  // so that readers cannot keep end() waiting
  const std::shared_lock lock(mutex_);
  if (has_ended_) return job_is_over();
  trace_process::Rows rows;
  if (std::ranges::all_of(keys, has_short_value)) {
    auto values = TRY(state_.get_all(keys));
    rows.reserve(values.size());
    for (auto& value : values) rows.push_back({std::move(value)});
    return rows;
  }
  for (std::size_t bytes = 0; rows.size() < keys.size() && bytes < kRowBytesMax;) {
    auto value = TRY(state_.get(keys[rows.size()]));
    bytes += value ? value->size() : 0;
    rows.push_back({std::move(value)});
  }
  return rows;
}

Result<Hash> ServedState::block_hash(BlockNumber number) const {
  const std::lock_guard lock(mutex_);
  if (has_ended_) return job_is_over();
  return block_hash_ ? block_hash_(number) : Hash{};
}

void ServedState::end() {
  has_ended_ = true;
  const std::lock_guard lock(mutex_);
}

void RecentDiffs::add(const Hash& parent, const Hash& header, std::shared_ptr<const state::StateDiff> diff) {
  const std::lock_guard lock(mutex_);
  bytes_ += bytes_of(*diff);
  entries_.push_back({parent, header, std::move(diff)});
  for (; entries_.size() > kDiffsMax || bytes_ > kDiffBytesMax; entries_.pop_front())
    bytes_ -= bytes_of(*entries_.front().diff);
}

void RecentDiffs::clear() {
  const std::lock_guard lock(mutex_);
  entries_.clear();
  bytes_ = 0;
}

// A parent is executed before its children, so one pass from the newest finds the way.
std::vector<BlockDiff> RecentDiffs::between(const Hash& from, const Hash& to) const {
  std::vector<Entry> way;
  Hash wanted = to;
  std::size_t bytes = 0;
  {
    const std::lock_guard lock(mutex_);
    for (const Entry& entry : entries_ | std::views::reverse) {
      if (wanted == from) break;
      if (entry.header != wanted) continue;
      way.push_back(entry);
      wanted = entry.parent;
      bytes += bytes_of(*entry.diff);
    }
  }
  if (wanted != from || bytes > kWayBytesMax) return {};
  std::vector<BlockDiff> diffs;
  diffs.reserve(way.size());
  for (const Entry& entry : way | std::views::reverse) diffs.push_back({entry.header, *entry.diff});
  return diffs;
}

}  // namespace hanse::node::executors
