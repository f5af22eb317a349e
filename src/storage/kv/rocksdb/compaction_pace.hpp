// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces RocksDB's write stalls. RocksDB slows and then stops all writes while any column family has too many new SST
// files: for the duration of a large compaction, or permanently if compactions fail.
//
// Here a write is never stopped. It is briefly delayed, and only while a family of mutable entries has too many new
// files and is itself being compacted.
// If the disk lacks space for their largest compaction, the other families run only small ones. Reads then touch more
// files, but the database keeps working until the disk is full.
//
// Merging the files of dated rows helps only readers, so it is put off on a node whose history is not being read.
#pragma once

#include <rocksdb/db.h>

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>

#include "storage/kv/kv_store.hpp"
#include "storage/kv/rocksdb/compaction_room.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/families.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"

namespace hanse::kv {

class CompactionPace {
 public:
  CompactionPace(rocksdb::DB& db, const Families& families, const CompactionRoom& room, const Diagnosis& diagnosis,
                 const TableLimits& limits)
      : db_(db),
        families_(families),
        room_(room),
        diagnosis_(diagnosis),
        limits_(limits),
        dated_limit_(limits.unread_dated) {}

  // The writer calls this before each write of `bytes`. It returns within 50 ms.
  void wait(std::size_t bytes);
  // Call this whenever the number below which dated rows may vanish rises.
  void note_forgetting() { ++forgetting_count_; }
  // Any thread may call the next two.
  void note_dated_read() const;
  std::optional<DiskRoom> disk_room() const;

 private:
  struct Estimate {
    std::uint64_t version = 0, bytes = 0;
  };

  bool is_behind() const;
  std::uint64_t largest_compaction_bytes(rocksdb::ColumnFamilyHandle* family) const;
  void fit_to_disk();
  void fit_to_history();
  bool has_many_small_dated_tables() const;
  void set_dated_option(const std::string& name, const std::string& value);

  rocksdb::DB& db_;
  const Families& families_;
  const CompactionRoom& room_;
  const Diagnosis& diagnosis_;
  const TableLimits limits_;
  int dated_limit_;
  std::chrono::steady_clock::time_point looked_at_, fitted_at_;
  bool is_behind_ = false, only_small_ = false, rewrites_history_ = false, has_small_tables_ = false;
  std::atomic<std::uint64_t> forgetting_count_ = 0;
  mutable std::atomic<int> dated_read_count_ = 0;
  mutable std::mutex mutex_;
  mutable std::map<rocksdb::ColumnFamilyHandle*, Estimate> estimates_;  // Listing a family's files takes long.
};

}  // namespace hanse::kv
