// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <pthread.h>

#include <tuple>

#include "storage/kv/format.hpp"
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::size_t kFlushBytes = 16u << 20;
constexpr std::size_t kRemovedTogether = 256;  // readers and the writer wait meanwhile
constexpr std::chrono::milliseconds kRetryAfter{200};

// Returns the versions in cluster order. A version that a later batch overwrites is omitted, unless a reader's sequence
// in the sorted `pins` lies between the two.
std::vector<NewVersion> versions_of(std::span<const Batch* const> batches, std::span<const Sequence> pins) {
  std::vector<NewVersion> all;
  for (const Batch* batch : batches)
    for (const Change& change : batch->changes) all.push_back({change, batch->sequence});
  std::ranges::reverse(all);
  std::ranges::stable_sort(all, less, [](const NewVersion& version) { return version.change.key; });
  std::vector<NewVersion> needed;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto pin = std::ranges::lower_bound(pins, all[i].sequence);
    if (i == 0 || !equal(all[i - 1].change.key, all[i].change.key) || (pin != pins.end() && *pin < all[i - 1].sequence))
      needed.push_back(all[i]);
  }
  return needed;
}

bool is_apart(BytesView key) {
  return !key.empty() && std::ranges::any_of(kApart, [&](const RowsOfTag& apart) { return apart.tag == key[0]; });
}

}  // namespace

void TikvStore::run() {
  pthread_setname_np(pthread_self(), "tikv-flush");
  while (wait_for_work()) {
    Result<void> done = away() || flushed_ == sequence_ ? check_marks() : Result<void>();  // Or else flush() does.
    // A full cluster rejects the heartbeat, but must still serve reads.
    if (done && flushed_ == sequence_) std::ignore = put_heartbeat(client_);
    if (done) done = flush();
    if (done) done = trim_journal();
    if (done) done = sweep();
    if (!done) done = noted(done.error());
    std::unique_lock lock(shared_->mutex);
    shared_->failure = done ? std::nullopt : std::optional(done.error());
    if (done) shared_->settled = trimmed_;
    else ++shared_->failure_count;
    shared_->changed.notify_all();
    if (!done) shared_->changed.wait_for(lock, kRetryAfter, [&] { return shared_->stopped; });
  }
}

bool TikvStore::wait_for_work() {
  std::unique_lock lock(shared_->mutex);
  const bool has_work = shared_->changed.wait_for(
      lock, tuning_.idle_check, [&] { return shared_->stopped || shared_->failure || shared_->settled < sequence_; });
  if (has_work && flushed_ == replicated_ && !shared_->failure)
    shared_->changed.wait_for(lock, tuning_.flush_interval, [&] { return shared_->stopped || shared_->hurried; });
  return !shared_->stopped && !shared_->broken;
}

// Avoids an extra sync if the writer has already synced further batches.
Result<void> TikvStore::await_replication() {
  bool hurried = false;
  {
    const std::lock_guard lock(shared_->mutex);
    hurried = std::exchange(shared_->hurried, false);
  }
  if (synced_ == replicated_ || (hurried && synced_ < sequence_)) TRY(sync_journal());
  const Sequence sequence = synced_;
  journal_->when_replicated([shared = shared_, sequence] {
    const std::lock_guard lock(shared->mutex);
    shared->replicated = sequence;
    shared->changed.notify_all();
  });
  std::unique_lock lock(shared_->mutex);
  shared_->awaits_standby = true;
  shared_->changed.wait(lock, [&] { return shared_->stopped || shared_->replicated == sequence; });
  shared_->awaits_standby = false;
  if (shared_->stopped) return fail(Code::io, "the database is closing");
  replicated_ = sequence;
  return {};
}

Result<void> TikvStore::flush() {
  if (flushed_ == sequence_) return {};
  if (flushed_ == replicated_) TRY(await_replication());
  std::vector<const Batch*> batches;
  {
    const std::shared_lock lock(rows_mutex_);
    batches = overlay_.oldest(replicated_, std::min(kFlushBytes, overlay_bytes_max_ / 4));
  }
  const Horizon horizon{batches.back()->sequence, batches.back()->forgotten_below};
  TRY(put_batches(batches, horizon));
  // Only a mark beyond the journal that was opened tells a predecessor that it is deposed.
  if (horizon.sequence > opened_at_) horizons_.emplace_back(Clock::now(), horizon);
  remove_from_overlay(batches);
  return {};
}

// After a failure everything is written again, because a recovered region may have lost the part that it had taken.
Result<void> TikvStore::put_batches(std::span<const Batch* const> batches, const Horizon& horizon) {
  TRY(check_marks());
  announced_ = std::max<Sequence>(announced_, horizon.sequence);
  TRY(put_mark(client_, Space::announced, horizon.sequence));
  std::vector<Sequence> pins;  // Later readers see all of these batches.
  {
    const std::lock_guard lock(pins_mutex_);
    pins.assign(pins_.begin(), pins_.end());
  }
  const std::vector<NewVersion> versions = versions_of(batches, pins);
  TRY(put_versions(client_, versions));
  if (const auto added = add_witnesses(versions, horizon); !added) return confirm(added);
  TRY(put_mark(client_, Space::completed, horizon.sequence));
  unswept_count_ += 2;  // the marks
  for (const NewVersion& version : versions) {
    unswept_count_ += is_written_once(version.change.key) ? 0 : 1;
    filter_.add(version.change.key);
  }
  return {};
}

// Rows that change are read again soon; the others would only push them out of the cache.
void TikvStore::remove_from_overlay(std::span<const Batch* const> batches) {
  const Sequence last = batches.back()->sequence;
  for (Sequence sequence = batches.front()->sequence; sequence <= last;) {
    const auto keep = [&](const Change& row) { is_apart(row.key) ? cache_.erase(row.key) : cache_.put(row, sequence); };
    const std::unique_lock lock(rows_mutex_);
    flushed_ = last;
    if (overlay_.remove_oldest(kRemovedTogether, keep)) ++sequence;
    overlay_bytes_ = overlay_.bytes();
  }
}

// It need not be synced: batches that come back are flushed once more.
Result<void> TikvStore::trim_journal() {
  const Sequence flushed = flushed_;
  if (trimmed_ == flushed) return {};
  WriteBatch batch;
  for (Sequence sequence = trimmed_ + 1; sequence <= flushed; ++sequence) batch.erase(batch_key(sequence));
  batch.put(Bytes{kProgressTag}, encode_progress({flushed, sweep_.position()}));
  const std::lock_guard witnesses_lock(witnesses_mutex_);
  witnesses_.save(batch);
  const std::lock_guard lock(write_mutex_);
  TRY(journal_->write(batch, false));
  trimmed_ = flushed;
  return {};
}

Result<void> TikvStore::sweep() {
  const std::size_t count = std::exchange(unswept_count_, 0) * tuning_.swept_per_written;
  const Clock::time_point aged = Clock::now() - tuning_.grace;
  while (horizons_.size() > 1 && horizons_[1].first <= aged) horizons_.pop_front();
  if (horizons_.empty() || horizons_.front().first > aged) return {};
  Horizon horizon = horizons_.front().second;
  {
    const std::lock_guard lock(pins_mutex_);
    if (!pins_.empty()) horizon.sequence = std::min(horizon.sequence, *pins_.begin());
  }
  auto swept = sweep_.advance(count, horizon);
  if (!swept && swept.error().code == Code::corrupt) return swept;
  // Nothing waits for the sweep, so its failure leaves the node ready.
  if (!swept && !is_sweep_failing_) log_.warn("cannot delete old versions (will retry): {}", swept.error().text);
  is_sweep_failing_ = !swept;
  return {};
}

}  // namespace hanse::kv::tikv
