// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/executors/row_cache.hpp"

namespace hanse::node::executors {
namespace {

constexpr std::size_t kNamedVersionsMax = 64;

}  // namespace

Result<CachedState> RowCache::at(const StateName& state, bool is_for_block, const AskDiffs& ask) {
  const std::lock_guard lock(mutex_);
  if (const auto known = std::ranges::find(headers_, state.header); known != headers_.end())
    return CachedState{rows_, rows_->newest() - static_cast<std::size_t>(known - headers_.begin())};
  const bool is_later = !rows_ || state.number > number_;
  if (!is_later && !is_for_block) return CachedState{};

  const auto diffs = TRY(rows_ && is_later ? ask(headers_.front()) : std::vector<BlockDiff>());
  const bool lead_there = !diffs.empty() && diffs.back().header == state.header &&
                          std::ranges::all_of(diffs, [](const BlockDiff& one) { return one.diff.is_well_formed(); });
  if (lead_there) {
    for (const auto& [header, diff] : diffs) {
      rows_->change(diff);
      headers_.push_front(header);
    }
    headers_.resize(std::min(headers_.size(), kNamedVersionsMax));
  } else {
    rows_ = std::make_shared<ledger::LatestRows>(bytes_max_);
    headers_ = {state.header};
  }
  number_ = state.number;
  return CachedState{rows_, rows_->newest()};
}

}  // namespace hanse::node::executors
