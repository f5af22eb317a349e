// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/compaction_pace.hpp"

#include <algorithm>
#include <charconv>
#include <thread>

#include "storage/kv/rocksdb/table_merger.hpp"

namespace hanse::kv {
namespace {

using Clock = std::chrono::steady_clock;
using OptionTexts = std::unordered_map<std::string, std::string>;

constexpr std::chrono::milliseconds kLookEvery{20}, kFitEvery{1'000};
constexpr int kYoungTablesMax = 32;                                    // of rows that change
constexpr std::uint64_t kLeveledCompactionBytes = 25 * (64ull << 20);  // RocksDB's own bound for one between levels

// A delayed write waits in proportion to its size, so a vote hardly waits. The limit is far below a view timeout.
constexpr std::size_t kDelayedBytesPerUs = 8;
constexpr std::chrono::microseconds kWriteDelayMax{50'000};

// Opening a ledger raises the number below which history is forgotten up to twice, even if all history is kept.
constexpr std::uint64_t kForgettingCountMin = 8;
constexpr const char* kHistoryRewriteSeconds = "2592000";  // 30 days
constexpr int kDatedReadsMin = 1'000;  // After so many reads, history counts as being read until the store closes.

// Options for universal compaction. Unbounded, it rewrites a whole column family when new SST files outgrow the old
// ones.
const OptionTexts kAnyCompaction{
    {"compaction_options_universal", "{max_merge_width=4294967295;max_size_amplification_percent=200;}"}};
const OptionTexts kSmallCompactions{
    {"compaction_options_universal", "{max_merge_width=4;max_size_amplification_percent=1000000;}"}};

// Returns the number of level-0 files, or 0 if RocksDB cannot tell.
int young_table_count(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family) {
  std::string text;
  int count = 0;
  if (db.GetProperty(family, "rocksdb.num-files-at-level0", &text))
    std::from_chars(text.data(), text.data() + text.size(), count);
  return count;
}

// Returns the size of the largest compaction that the family's current files allow.
std::uint64_t estimate_compaction_bytes(const rocksdb::ColumnFamilyMetaData& family) {
  const Rows rows = Families::rows_in(family.name);
  const std::uint64_t young_bytes = family.levels.front().size;
  if (rows == Rows::rising && !plan_merge(family).has_wide_overlap)
    return std::min(family.size, young_bytes + kMergedBytesMax);
  if (rows != Rows::changing) return family.size;
  // Level 0 is merged with the whole next level, whatever their size.
  const auto next = std::ranges::find_if(family.levels, [](const auto& one) { return one.level > 0 && one.size > 0; });
  const std::uint64_t next_bytes = next == family.levels.end() ? 0 : next->size;
  return std::min(family.size, std::max(kLeveledCompactionBytes, young_bytes + next_bytes));
}

}  // namespace

void CompactionPace::wait(std::size_t bytes) {
  const auto now = Clock::now();
  if (now - fitted_at_ >= kFitEvery) {
    fitted_at_ = now;
    fit_to_disk();
    has_small_tables_ = has_many_small_dated_tables();
  }
  fit_to_history();
  if (now - looked_at_ >= kLookEvery) {
    looked_at_ = now;
    is_behind_ = is_behind() && !diagnosis_.broken();
  }
  if (is_behind_)
    std::this_thread::sleep_for(std::min(kWriteDelayMax, std::chrono::microseconds(bytes / kDelayedBytesPerUs)));
}

bool CompactionPace::is_behind() const {
  return std::ranges::any_of(families_.all(), [this](rocksdb::ColumnFamilyHandle* family) {
    return Families::rows_in(family->GetName()) == Rows::changing &&
           young_table_count(db_, family) >= kYoungTablesMax && room_.is_compacting(family->GetName());
  });
}

std::uint64_t CompactionPace::largest_compaction_bytes(rocksdb::ColumnFamilyHandle* family) const {
  std::uint64_t version = 0;
  const bool has_version = db_.GetIntProperty(family, "rocksdb.current-super-version-number", &version);
  const std::lock_guard lock(mutex_);
  Estimate& estimate = estimates_[family];
  if (has_version && estimate.version == version) return estimate.bytes;
  rocksdb::ColumnFamilyMetaData listed;
  db_.GetColumnFamilyMetaData(family, &listed);
  estimate = {version, estimate_compaction_bytes(listed)};
  return estimate.bytes;
}

std::optional<DiskRoom> CompactionPace::disk_room() const {
  DiskRoom room;
  if (!db_.GetEnv()->GetFreeSpace(db_.GetName(), &room.free_bytes).ok()) return std::nullopt;
  for (rocksdb::ColumnFamilyHandle* family : families_.all())
    room.needed_bytes = std::max(room.needed_bytes, largest_compaction_bytes(family));
  room.needed_bytes += kSpareBytes;
  return room;
}

void CompactionPace::fit_to_disk() {
  const auto room = disk_room();
  if (!room || room->lacks(only_small_) == only_small_) return;
  only_small_ = !only_small_;
  for (rocksdb::ColumnFamilyHandle* family : families_.all())
    if (Families::rows_in(family->GetName()) != Rows::changing)
      static_cast<void>(db_.SetOptions(family, only_small_ ? kSmallCompactions : kAnyCompaction));
}

// Ordinary compactions keep the history within a multiple of its live size. After its depth has been lowered, they
// would not reach the old files for a long time, so history that is being forgotten is also rewritten monthly.
void CompactionPace::fit_to_history() {
  const bool rewrites = forgetting_count_ >= kForgettingCountMin && !only_small_;
  if (std::exchange(rewrites_history_, rewrites) != rewrites)
    set_dated_option("periodic_compaction_seconds", rewrites ? kHistoryRewriteSeconds : "0");
  const int limit = dated_read_count_ >= kDatedReadsMin || has_small_tables_ ? limits_.dated : limits_.unread_dated;
  if (std::exchange(dated_limit_, limit) != limit)
    set_dated_option("level0_file_num_compaction_trigger", std::to_string(limit));
}

void CompactionPace::note_dated_read() const {
  if (dated_read_count_ < kDatedReadsMin) ++dated_read_count_;
}

// Restarts and a quiet ledger produce small files, which cost little to merge.
bool CompactionPace::has_many_small_dated_tables() const {
  return std::ranges::any_of(families_.all(), [this](rocksdb::ColumnFamilyHandle* family) {
    std::uint64_t bytes = 0;
    if (Families::rows_in(family->GetName()) != Rows::dated) return false;
    const int count = young_table_count(db_, family);
    return count >= limits_.dated && db_.GetIntProperty(family, "rocksdb.live-sst-files-size", &bytes) &&
           bytes < kSmallTableBytes * static_cast<std::uint64_t>(count);
  });
}

void CompactionPace::set_dated_option(const std::string& name, const std::string& value) {
  for (rocksdb::ColumnFamilyHandle* family : families_.all())
    if (Families::rows_in(family->GetName()) == Rows::dated) static_cast<void>(db_.SetOptions(family, {{name, value}}));
}

}  // namespace hanse::kv
