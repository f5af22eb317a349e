// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the write-ahead logs free of gaps. RocksDB syncs a log some time after starting the next one, and treats the
// end of any log as the end of its writes. A power cut in between could lose batch N but keep batch N + 1. Two rules
// prevent that:
//
// - A log is created only when the previous one is fully durable. A log's content thus implies all earlier batches, and
//   RocksDB's threads have nothing left to sync in an older log. (If such a sync failed, the database's next sync would
//   abort the process.)
// - Recovery stops at a gap between two logs. For logs written under the first rule, a gap is corruption. Release
//   44a8218 lacked that rule: there a power cut caused the gap, nothing after it was acknowledged, and the database
//   ends before it. Losable rows use up sequence numbers outside the log, so the next batch says how many.
#pragma once

#include <rocksdb/file_system.h>
#include <rocksdb/wal_filter.h>
#include <rocksdb/write_batch.h>

#include <memory>
#include <mutex>
#include <string>

namespace hanse::kv {

// Enforces the first rule for one database. One thread creates and appends to logs; others may sync concurrently.
class OrderedLogs final : public rocksdb::FileSystemWrapper {
 public:
  explicit OrderedLogs(const std::shared_ptr<rocksdb::FileSystem>& below) : FileSystemWrapper(below) {}
  const char* Name() const override { return "OrderedLogs"; }

  rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* file,
                                    rocksdb::IODebugContext* context) override;

  // Syncs all earlier writes, from any thread. RocksDB's SyncWAL would abort the process if a concurrent write failed.
  rocksdb::IOStatus sync();

 private:
  class Log;
  struct LogFile;
  std::mutex mutex_;                 // for what follows
  std::shared_ptr<LogFile> newest_;  // RocksDB has it too, and closes it first
};

// Marks a batch as written under the first rule. The mark must be its first entry, and is invisible to readers.
// `unlogged_count` rows were written without the log since the previous marked batch.
void mark_ordered(rocksdb::WriteBatch& batch, std::uint64_t unlogged_count = 0);

// Enforces the second rule while a database is opened.
class SequenceCheck final : public rocksdb::WalFilter {
 public:
  const char* Name() const override { return "hanse.sequence_check"; }
  WalProcessingOption LogRecordFound(unsigned long long log_number, const std::string& log_name,
                                     const rocksdb::WriteBatch& batch, rocksdb::WriteBatch* changed,
                                     bool* is_changed) override;
  // Returns the log that follows a gap caused by corruption, or an empty string.
  const std::string& damaged_before() const { return damaged_before_; }

 private:
  std::uint64_t next_ = 0;  // 0: any
  std::string damaged_before_;
};

}  // namespace hanse::kv
