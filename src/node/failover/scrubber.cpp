// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/scrubber.hpp"

#include <algorithm>

namespace hanse::failover {
namespace {

constexpr TimeMs kPauseMsMin = 3'000;
constexpr TimeMs kPausePerPass = 100;  // So it reads for 1% of the time.

}  // namespace

Scrubber::Scrubber(node::Runtime& runtime, VerifyNext verify_next)
    : runtime_(runtime),
      verify_next_(std::move(verify_next)),
      strand_(runtime.strand(node::StrandKind::snapshot, [this] { return turn(); })) {}

Scrubber::~Scrubber() { strand_->stop(); }

void Scrubber::start(const Stores& stores) {
  {
    const std::lock_guard lock(mutex_);
    stores_.assign(stores.begin(), stores.end());
    ++start_count_;
    index_ = 0;
    position_ = 0;
    pass_starts_ms_ = runtime_.steady_ms();
    outcome_.reset();
  }
  strand_->wake();
}

std::optional<Result<void>> Scrubber::outcome() const {
  const std::lock_guard lock(mutex_);
  return outcome_;
}

std::chrono::milliseconds Scrubber::turn() {
  std::unique_lock lock(mutex_);
  if (stores_.empty()) return node::kUntilWoken;
  if (const TimeMs left_ms = pass_starts_ms_ - runtime_.steady_ms(); left_ms > 0)
    return std::chrono::milliseconds(left_ms);
  const std::uint64_t start_count = start_count_;
  std::uint64_t position = position_;
  SharedStore store = stores_[index_].second.lock();
  lock.unlock();
  const Result<bool> has_more = store ? verify_next_(*store, position) : false;
  store.reset();
  lock.lock();
  if (start_count != start_count_) return node::kAtOnce;
  position_ = has_more.value_or(false) ? position : 0;
  if (has_more && !*has_more) ++index_;
  if (has_more && index_ < stores_.size()) return node::kAtOnce;
  if (has_more) outcome_.emplace();
  else outcome_.emplace(fail(has_more.error(), "{}: {}", stores_[index_].first, has_more.error().text));
  index_ = 0;
  const TimeMs now_ms = runtime_.steady_ms();
  pass_starts_ms_ = now_ms + std::max(kPauseMsMin, kPausePerPass * (now_ms - pass_starts_ms_));
  return node::kAtOnce;
}

}  // namespace hanse::failover
