// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replaces RocksDB's write stalls. RocksDB slows and then stops all writes while any column family has too many new SST
// files: for the duration of a large compaction, or permanently if compactions fail.
//
// Here writes wait only for the family of mutable entries, whose compactions are short, and only while those succeed.
// If the disk lacks space for their largest compaction, the other families run only small ones. Reads then touch more
// files, but the database keeps working until the disk is full.
#pragma once

#include <rocksdb/db.h>

#include <chrono>
#include <optional>

#include "storage/kv/kv_store.hpp"
#include "storage/kv/rocksdb/compaction_room.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/rocksdb/families.hpp"

namespace hanse::kv {

class CompactionPace {
 public:
  CompactionPace(rocksdb::DB& db, const Families& families, const CompactionRoom& room, const Diagnosis& diagnosis)
      : db_(db), families_(families), room_(room), diagnosis_(diagnosis) {}

  void wait();  // The writer calls this before each write.
  std::optional<DiskRoom> disk_room() const;

 private:
  bool is_behind() const;
  void fit_to_disk();

  rocksdb::DB& db_;
  const Families& families_;
  const CompactionRoom& room_;
  const Diagnosis& diagnosis_;
  std::chrono::steady_clock::time_point looked_at_, fitted_at_;
  bool only_small_ = false;
};

}  // namespace hanse::kv
