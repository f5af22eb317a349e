// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/compaction_pace.hpp"

#include <algorithm>
#include <charconv>
#include <thread>

namespace hanse::kv {
namespace {

using Clock = std::chrono::steady_clock;
using OptionTexts = std::unordered_map<std::string, std::string>;

constexpr std::chrono::milliseconds kLookEvery{20}, kFitEvery{1'000};
constexpr int kYoungTablesMax = 32;                                    // of rows that change
constexpr std::uint64_t kLeveledCompactionBytes = 25 * (64ull << 20);  // RocksDB's own bound for one between levels

// Options for universal compaction. Unbounded, it rewrites a whole column family when new SST files outgrow the old
// ones, and rewrites some families monthly.
const OptionTexts kAnyCompaction{
    {"compaction_options_universal", "{max_merge_width=4294967295;max_size_amplification_percent=200;}"},
    {"periodic_compaction_seconds", "18446744073709551614"}};
const OptionTexts kSmallCompactions{
    {"compaction_options_universal", "{max_merge_width=4;max_size_amplification_percent=1000000;}"},
    {"periodic_compaction_seconds", "0"}};

}  // namespace

void CompactionPace::wait() {
  const auto now = Clock::now();
  if (now - looked_at_ < kLookEvery) return;
  looked_at_ = now;
  if (now - fitted_at_ >= kFitEvery) {
    fitted_at_ = now;
    fit_to_disk();
  }
  while (is_behind() && !diagnosis_.broken()) std::this_thread::sleep_for(kLookEvery);
}

bool CompactionPace::is_behind() const {
  return std::ranges::any_of(families_.all(), [this](rocksdb::ColumnFamilyHandle* family) {
    std::string count;
    int tables = 0;
    if (Families::rows_in(family->GetName()) != Rows::changing) return false;
    if (!db_.GetProperty(family, "rocksdb.num-files-at-level0", &count)) return false;
    std::from_chars(count.data(), count.data() + count.size(), tables);
    return tables >= kYoungTablesMax && room_.succeeds(family->GetName());
  });
}

std::optional<DiskRoom> CompactionPace::disk_room() const {
  DiskRoom room;
  if (!db_.GetEnv()->GetFreeSpace(db_.GetName(), &room.free_bytes).ok()) return std::nullopt;
  for (rocksdb::ColumnFamilyHandle* family : families_.all()) {
    const Rows rows = Families::rows_in(family->GetName());
    std::uint64_t bytes = 0;
    if (rows == Rows::rising || !db_.GetIntProperty(family, "rocksdb.live-sst-files-size", &bytes))
      continue;  // Files with ascending keys are moved, not rewritten.
    if (rows == Rows::changing) bytes = std::min(bytes, kLeveledCompactionBytes);
    room.needed_bytes = std::max(room.needed_bytes, bytes);
  }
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

}  // namespace hanse::kv
