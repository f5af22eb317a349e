// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/reclaimer.hpp"

#include <pthread.h>

#include "storage/kv/discard_mark.hpp"
#include "storage/kv/rocksdb/rewrite_tables.hpp"

namespace hanse::kv {
namespace {

// Covered entries that were still in a write buffer appear in a file later, so finished marks are checked again.
constexpr std::chrono::milliseconds kReclaimRetryInterval{250}, kReclaimInterval{30'000};
constexpr std::size_t kMarkNumberBytes = 8;

using DiscardedKeys = std::pair<std::string, std::string>;

// CompactFiles() takes no filter, but it runs on the caller's thread.
thread_local const DiscardedKeys* discarded_by_this_thread = nullptr;

// Skipping neither reads the entries nor leaves tombstones.
class SkipDiscarded final : public rocksdb::CompactionFilter {
 public:
  explicit SkipDiscarded(DiscardedKeys keys) : keys_(std::move(keys)) {}
  const char* Name() const override { return "hanse.discard"; }
  Decision FilterV2(int, const rocksdb::Slice& key, ValueType, const rocksdb::Slice&, std::string*,
                    std::string* skip_until) const override {
    if (key.compare(keys_.first) < 0 || key.compare(keys_.second) >= 0) return Decision::kKeep;
    *skip_until = keys_.second;
    return Decision::kRemoveAndSkipUntil;
  }

 private:
  const DiscardedKeys keys_;
};

class SkipDiscardedFactory final : public rocksdb::CompactionFilterFactory {
 public:
  const char* Name() const override { return "hanse.discard"; }
  std::unique_ptr<rocksdb::CompactionFilter> CreateCompactionFilter(
      const rocksdb::CompactionFilter::Context&) override {
    if (discarded_by_this_thread == nullptr) return nullptr;
    return std::make_unique<SkipDiscarded>(*discarded_by_this_thread);
  }
};

std::string table_name_in(const std::string& path) { return path.substr(path.rfind('/') + 1); }

}  // namespace

std::shared_ptr<rocksdb::CompactionFilterFactory> discard_filter() { return std::make_shared<SkipDiscardedFactory>(); }

Reclaimer::Reclaimer(rocksdb::DB& db, const Families& families, std::function<bool()> sync)
    : db_(db), families_(families), sync_(std::move(sync)) {}

void Reclaimer::on_written(const WriteBatch& batch) {
  batch.for_each([this](BytesView key, const std::optional<BytesView>& value) {
    if (key.size() == 2 && key[0] == kDiscardMarkTag)
      set_mark(key[1], value.value_or(BytesView()), db_.GetLatestSequenceNumber());
  });
}

void Reclaimer::set_mark(std::uint8_t tag, BytesView range, rocksdb::SequenceNumber sequence) {
  std::optional<Mark> mark;
  if (range.size() == 2 * kMarkNumberBytes) {
    const std::string prefix(1, static_cast<char>(tag));
    mark = Mark{prefix + std::string(as_text(range.first(kMarkNumberBytes))),
                prefix + std::string(as_text(range.last(kMarkNumberBytes))), sequence};
  }
  std::unique_lock lock(mutex_);
  const auto old = marks_.find(tag);
  const bool is_narrowed =
      old != marks_.end() && (!mark || mark->first > old->second.first || mark->end < old->second.end);
  marks_.erase(tag);
  if (mark) marks_.emplace(tag, *mark);
  ++version_;
  lock.unlock();
  changed_.notify_all();
  if (mark && !thread_.joinable()) thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  if (!is_narrowed) return;
  const std::lock_guard wait(rewriting_);
}

void Reclaimer::run(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "hanse-reclaim");
  std::uint64_t version = 0;
  const auto has_new_mark = [&] { return version != version_; };
  for (bool is_finished = true;;) {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, stop, is_finished ? kReclaimInterval : kReclaimRetryInterval, has_new_mark);
    if (stop.stop_requested()) return;
    if (std::exchange(version, version_) != version_) rewritten_.clear();
    const auto marks = marks_;
    lock.unlock();
    is_finished = true;
    for (const auto& [tag, mark] : marks) is_finished &= reclaim(mark, version, stop);
  }
}

// Returns false if some work must be tried again soon. An I/O error also reaches the database's error listener.
bool Reclaimer::reclaim(const Mark& mark, std::uint64_t version, const std::stop_token& stop) {
  std::uint64_t oldest_snapshot = 0;  // It stays 0 if there is none.
  if (!db_.GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest_snapshot)) return false;
  if ((oldest_snapshot != 0 && oldest_snapshot < mark.sequence) || !sync_()) return false;
  rocksdb::ColumnFamilyHandle* const family = families_.of(as_bytes(mark.first));
  rocksdb::ColumnFamilyMetaData tables;
  db_.GetColumnFamilyMetaData(family, &tables);
  const DiscardedKeys keys{mark.first, mark.end};
  bool is_finished = true;
  for (const rocksdb::LevelMetaData& level : tables.levels) {
    for (const rocksdb::SstFileMetaData& file : level.files) {
      if (!is_worth_rewriting(mark, file)) continue;
      const std::lock_guard rewriting(rewriting_);
      if (const std::lock_guard lock(mutex_); version != version_ || stop.stop_requested()) return false;
      discarded_by_this_thread = &keys;
      const auto outputs = rewrite_tables(db_, {family, {file.name}, level.level}, sync_);
      discarded_by_this_thread = nullptr;
      is_finished &= outputs.has_value();
      if (!outputs) continue;
      for (const std::string& path : *outputs) rewritten_.insert(table_name_in(path));
    }
  }
  return is_finished;
}

// A file that is covered only in part must lose a quarter of its size, and its copy must fit on the disk.
bool Reclaimer::is_worth_rewriting(const Mark& mark, const rocksdb::SstFileMetaData& file) const {
  if (file.largestkey < mark.first || file.smallestkey >= mark.end || rewritten_.contains(table_name_in(file.name)))
    return false;
  if (file.smallestkey >= mark.first && file.largestkey < mark.end) return true;
  const rocksdb::Range covered(std::max(file.smallestkey, mark.first), std::min(file.largestkey, mark.end));
  std::uint64_t covered_bytes = 0, free_bytes = 0;
  return db_.GetApproximateSizes(families_.of(as_bytes(mark.first)), &covered, 1, &covered_bytes).ok() &&
         covered_bytes >= file.size / 4 && db_.GetEnv()->GetFreeSpace(db_.GetName(), &free_bytes).ok() &&
         free_bytes >= file.size + kSpareBytes;
}

}  // namespace hanse::kv
