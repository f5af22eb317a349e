// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/table_merger.hpp"

#include <rocksdb/convenience.h>

#include <algorithm>
#include <span>

#include "storage/kv/rocksdb/rewrite_tables.hpp"

namespace hanse::kv {
namespace {

constexpr std::uint64_t kMergedTableBytes = 64u << 20;
constexpr std::size_t kSmallTablesMin = 8;
constexpr int kMergesPerJobMax = 16;
constexpr std::chrono::seconds kMergerWaitMax{1};

struct ListedTable {
  const rocksdb::SstFileMetaData* file;
  bool is_young;  // It is in level 0.
};

struct TableRange {
  std::size_t first, end;
};

std::vector<ListedTable> list_by_key(const rocksdb::ColumnFamilyMetaData& family) {
  std::vector<ListedTable> tables;
  for (const rocksdb::LevelMetaData& level : family.levels)
    for (const rocksdb::SstFileMetaData& file : level.files) tables.push_back({&file, level.level == 0});
  std::ranges::sort(tables, {}, [](const ListedTable& table) { return std::string_view(table.file->smallestkey); });
  return tables;
}

// Returns the longest ranges in which each file overlaps an earlier one.
std::vector<TableRange> find_overlaps(std::span<const ListedTable> tables) {
  std::vector<TableRange> overlaps;
  for (std::size_t first = 0, end = 0; first < tables.size(); first = end) {
    std::string_view largest = tables[first].file->largestkey;
    for (end = first + 1; end < tables.size() && tables[end].file->smallestkey <= largest; ++end)
      largest = std::max<std::string_view>(largest, tables[end].file->largestkey);
    if (end - first > 1) overlaps.push_back({first, end});
  }
  return overlaps;
}

// No file may be more than half of the range, so a row's file doubles in size each time that the row is rewritten.
std::optional<TableRange> find_small_tables(std::span<const ListedTable> tables) {
  for (std::size_t first = 0; first < tables.size(); ++first) {
    std::uint64_t bytes = 0, largest = 0;
    std::size_t end = first;
    for (; end < tables.size() && tables[end].file->size < kSmallTableBytes && bytes < kMergedTableBytes; ++end) {
      bytes += tables[end].file->size;
      largest = std::max<std::uint64_t>(largest, tables[end].file->size);
    }
    if (end - first >= kSmallTablesMin && 2 * largest <= bytes) return TableRange{first, end};
  }
  return std::nullopt;
}

// RocksDB merges a level-0 file only together with all older ones, and with the files between them. Returns nothing if
// that would be too much.
std::optional<MergePlan> plan_range(std::span<const ListedTable> tables, TableRange range) {
  std::uint64_t newest = 0;
  for (std::size_t i = range.first; i < range.end; ++i)
    if (tables[i].is_young) newest = std::max(newest, tables[i].file->largest_seqno);
  for (std::size_t i = 0; i < tables.size(); ++i)
    if (tables[i].is_young && tables[i].file->largest_seqno <= newest)
      range = {std::min(range.first, i), std::max(range.end, i + 1)};
  MergePlan plan;
  std::uint64_t old_bytes = 0;
  for (const ListedTable& table : tables.subspan(range.first, range.end - range.first)) {
    plan.tables.push_back(table.file->name);
    plan.bytes += table.file->size;
    if (!table.is_young) old_bytes += table.file->size;
  }
  if (old_bytes > kMergedBytesMax) return std::nullopt;
  return plan;
}

}  // namespace

MergePlan plan_merge(const rocksdb::ColumnFamilyMetaData& family) {
  const std::vector<ListedTable> tables = list_by_key(family);
  std::optional<MergePlan> first;
  for (const TableRange& overlap : find_overlaps(tables)) {
    auto plan = plan_range(tables, overlap);
    if (!plan) return {.tables = {}, .has_wide_overlap = true};
    if (!first) first = std::move(plan);
  }
  if (const auto small = first ? std::nullopt : find_small_tables(tables)) first = plan_range(tables, *small);
  return first.value_or(MergePlan());
}

void TableMerger::start(rocksdb::DB& db, const Families& families) {
  const std::lock_guard lock(mutex_);
  db_ = &db;
  for (rocksdb::ColumnFamilyHandle* family : families.all())
    if (Families::rows_in(family->GetName()) == Rows::rising) rising_.push_back(family);
  changed_.notify_all();
}

void TableMerger::stop() {
  std::unique_lock lock(mutex_);
  is_stopped_ = true;
  changed_.notify_all();
  if (busy_.empty()) return;
  lock.unlock();
  rocksdb::CancelAllBackgroundWork(db_, false);
  lock.lock();
  changed_.wait(lock, [this] { return busy_.empty(); });
}

// RocksDB schedules its first jobs while it opens. Another thread's merge is awaited only briefly, because RocksDB
// leaves files alone once their merge has begun.
void TableMerger::run() {
  std::unique_lock lock(mutex_);
  if (!changed_.wait_for(lock, kMergerWaitMax, [this] { return db_ || is_stopped_; })) return;
  for (rocksdb::ColumnFamilyHandle* family : rising_) {
    if (!changed_.wait_for(lock, kMergerWaitMax, [&] { return !busy_.contains(family); })) continue;
    if (is_stopped_) return;
    busy_.insert(family);
    lock.unlock();
    for (int count = 0; count < kMergesPerJobMax; ++count)
      if (!merge_next(family)) break;
    lock.lock();
    busy_.erase(family);
    changed_.notify_all();
  }
}

bool TableMerger::merge_next(rocksdb::ColumnFamilyHandle* family) {
  rocksdb::ColumnFamilyMetaData listed;
  db_->GetColumnFamilyMetaData(family, &listed);
  const MergePlan plan = plan_merge(listed);
  const auto is_intact = [this] { return !diagnosis_.broken(); };
  if (plan.tables.empty() || !is_intact()) return false;
  room_.begin(family->GetName(), plan.bytes);
  const auto merged =
      rewrite_tables(*db_, {family, plan.tables, listed.levels.back().level, kMergedTableBytes}, is_intact);
  room_.end();
  return merged.has_value();
}

}  // namespace hanse::kv
