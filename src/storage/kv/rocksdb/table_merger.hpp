// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the column families of rising rows cheap to compact. Universal compaction moves their SST files without reading
// them, which has two flaws:
//
// - If any two input files overlap, as after a competing proposal, it rewrites all of its input, which may be the whole
//   family.
// - A moved file stays as small as it was flushed, so every restart and every flush of a quiet ledger adds a file.
//
// The merger runs before each of RocksDB's compaction jobs, on that job's thread. It rewrites only the files that
// overlap, and joins small neighbours. One merge reads at most level 0 and kMergedBytesMax of other files.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/metadata.h>

#include <condition_variable>
#include <mutex>
#include <set>

#include "storage/kv/rocksdb/compaction_room.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/families.hpp"

namespace hanse::kv {

constexpr std::uint64_t kSmallTableBytes = 1u << 20;
constexpr std::uint64_t kMergedBytesMax = 256u << 20;

struct MergePlan {
  std::vector<std::string> tables;  // The files to merge next; empty if there are none.
  std::uint64_t bytes = 0;          // Their size.
  bool has_wide_overlap = false;    // An overlap is too large to merge, so RocksDB may rewrite the whole family.
};

MergePlan plan_merge(const rocksdb::ColumnFamilyMetaData& family);

class TableMerger {
 public:
  TableMerger(CompactionRoom& room, const Diagnosis& diagnosis) : room_(room), diagnosis_(diagnosis) {}

  // The merger uses both from start() until stop() returns. stop() cancels the database's background work if a merge
  // is running.
  void start(rocksdb::DB& db, const Families& families);
  void stop();

  // Any number of compaction threads may call this.
  void run();

 private:
  bool merge_next(rocksdb::ColumnFamilyHandle* family);

  CompactionRoom& room_;
  const Diagnosis& diagnosis_;
  std::mutex mutex_;
  std::condition_variable changed_;
  rocksdb::DB* db_ = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> rising_;
  std::set<rocksdb::ColumnFamilyHandle*> busy_;
  bool is_stopped_ = false;
};

}  // namespace hanse::kv
