// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::chrono::seconds kSettleMax{10};

std::size_t filter_bytes(const TikvOptions& options) {
  return options.filters_keys ? options.memory.cache_bytes / 4 : 0;
}

}  // namespace

TikvStore::TikvStore(Client client, std::unique_ptr<KvStore> journal, Recovered recovered, const TikvOptions& options,
                     const Tuning& tuning)
    : client_(std::move(client)),
      journal_(std::move(journal)),
      overlay_bytes_max_(options.memory.write_buffer_bytes),
      tuning_(tuning),
      is_reader_(options.is_reader),
      log_(options.log),
      gaps_(std::move(recovered.gaps)),
      cache_(options.memory.cache_bytes - filter_bytes(options)),
      filter_(filter_bytes(options)),
      witnesses_(std::move(recovered.witnesses)),
      opened_at_(recovered.progress.flushed + recovered.batches.size()),
      sequence_(opened_at_),
      synced_(recovered.progress.flushed),
      flushed_(recovered.progress.flushed),
      announced_(opened_at_),
      replicated_(recovered.progress.flushed),
      trimmed_(recovered.progress.flushed),
      sweep_(client_, gaps_, std::move(recovered.progress.swept_to), tuning.hold_expiry) {
  for (auto& batch : recovered.batches) overlay_.add(std::move(batch));
  overlay_bytes_ = overlay_.bytes();
  shared_->replicated = shared_->settled = replicated_;
  if (!is_reader_) flush_thread_ = std::jthread([this] { run(); });
  if (filter_.bytes() > 0) filter_thread_ = std::jthread([this] { fill_filter(); });
}

TikvStore::~TikvStore() {
  {
    const std::lock_guard lock(shared_->mutex);
    shared_->stopped = true;
  }
  shared_->changed.notify_all();
  client_.close();
  flush_thread_ = {};
  filter_thread_ = {};
  CHECK(pins_.empty());
}

Result<void> TikvStore::write(const WriteBatch& batch, bool sync) {
  if (const auto error = broken()) return std::unexpected(*error);
  if (!batch.empty()) TRY(append(batch));
  return sync ? sync_journal() : Result<void>();
}

Result<void> TikvStore::append(const WriteBatch& batch) {
  WriteBatch local;
  Bytes encoded;
  encoded.reserve(batch.bytes());
  std::size_t key_size_max = 0;
  batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
    key_size_max = std::max(key_size_max, key.size());
    if (stays_in_journal(key)) value ? local.put(key, *value) : local.erase(key);
    else if (key.size() <= kKeyBytesMax) append_change(encoded, {key, value});
  });
  if (key_size_max > kKeyBytesMax)
    return fail(Error{.code = Code::too_large, .cause = Cause::tikv_failure},
                "a key of {} bytes exceeds the limit of {} for TiKV", key_size_max, kKeyBytesMax);

  const std::lock_guard lock(write_mutex_);
  if (encoded.empty()) return journal_->write(local, false);
  TRY(check_room());
  const Sequence sequence = sequence_ + 1;
  local.put(batch_key(sequence), encoded);
  auto kept = Batch::decode(sequence, std::move(encoded));
  CHECK(kept.has_value());
  (*kept)->forgotten_below = forgotten_below_;
  TRY(journal_->write(local, false));
  {
    const std::unique_lock rows_lock(rows_mutex_);
    overlay_.add(std::move(*kept));
    overlay_bytes_ = overlay_.bytes();
    sequence_ = sequence;
  }
  const std::lock_guard shared_lock(shared_->mutex);
  shared_->hurried = shared_->hurried || overlay_bytes_ >= overlay_bytes_max_ / 4;
  if (shared_->hurried || shared_->settled + 1 == sequence) shared_->changed.notify_all();
  return {};
}

Result<void> TikvStore::check_room() const {
  const std::size_t bytes = overlay_bytes_;
  if (bytes == 0 || bytes < overlay_bytes_max_) return {};
  const std::lock_guard lock(shared_->mutex);
  return fail(Error{.code = Code::io, .cause = Cause::tikv_failure},
              "writes are paused because {} KiB are waiting to be flushed to TiKV: {}", bytes >> 10,
              shared_->failure ? shared_->failure->text : "TiKV cannot keep up, or the standby is not responding");
}

Result<void> TikvStore::sync_journal() {
  const Sequence sequence = sequence_;
  TRY(journal_->write({}, true));
  for (Sequence known = synced_; known < sequence;)
    if (synced_.compare_exchange_weak(known, sequence)) break;
  return {};
}

std::optional<Error> TikvStore::broken() const {
  if (auto error = journal_->broken()) return error;
  const std::lock_guard lock(shared_->mutex);
  return shared_->broken;
}

std::unexpected<Error> TikvStore::break_with(const Error& error) const {
  const std::lock_guard lock(shared_->mutex);
  if (!shared_->broken) shared_->broken = Error{error.code, error.text, Cause::tikv_failure};
  shared_->changed.notify_all();
  return std::unexpected(*shared_->broken);
}

std::unexpected<Error> TikvStore::noted(const Error& error) const {
  if (error.code == Code::corrupt) return break_with(error);
  const std::lock_guard lock(shared_->mutex);
  shared_->failure = error;
  shared_->changed.notify_all();
  return std::unexpected(error);
}

std::optional<Error> TikvStore::away() const {
  const std::lock_guard lock(shared_->mutex);
  return shared_->failure;
}

// Waits as long as the flush makes progress or is retrying, but not for a standby that does not respond.
void TikvStore::settle() {
  if (is_reader_) return;
  {
    std::unique_lock lock(shared_->mutex);
    const Sequence sequence = sequence_;
    const std::uint64_t failure_count = shared_->failure_count;
    shared_->hurried = shared_->settled < sequence;
    shared_->changed.notify_all();
    const auto is_over = [&] {
      return shared_->settled >= sequence || shared_->failure_count > failure_count || shared_->broken;
    };
    while (!shared_->changed.wait_for(lock, kSettleMax, is_over))
      if (shared_->awaits_standby) break;
  }
  const std::lock_guard lock(write_mutex_);
  journal_->settle();
}

StoreMemory TikvStore::memory() const {
  const StoreMemory journal = journal_->memory();
  return {journal.cache_bytes + cache_.bytes() + filter_.bytes(), journal.write_buffer_bytes + overlay_bytes_};
}

// The journal must forget the witnesses before the cluster loses them.
Result<void> TikvStore::erase_range(const KeyRange& range) {
  RawRange keys{before_versions(Space::rows, range.first), before_versions(Space::rows, range.last)};
  {
    const std::lock_guard witnesses_lock(witnesses_mutex_);
    witnesses_.erase(keys);
    WriteBatch batch;
    witnesses_.save(batch);
    const std::lock_guard lock(write_mutex_);
    TRY(journal_->write(batch, false));
  }
  TRY(sync_journal());
  TRY(client_.erase_range(keys));
  keys.first.front() = keys.last.front() = kPiecesSpace;
  return client_.erase_range(keys);
}

}  // namespace hanse::kv::tikv
