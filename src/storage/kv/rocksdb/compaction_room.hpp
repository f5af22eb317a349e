// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks disk space for compactions. A compaction writes its output before deleting its input, which under universal
// compaction may be a whole column family. RocksDB would fill the disk, keep the error after space is freed, and treat
// the next stall as fatal.
//
// Here a compaction does not start without enough space, and an error in its output fails only that compaction. The
// input files remain, and RocksDB retries after a second. Space that running compactions still need counts as used,
// whichever database of the process they belong to.
#pragma once

#include <rocksdb/file_system.h>
#include <rocksdb/listener.h>

#include <memory>
#include <string>

namespace hanse::kv {

class CompactionRoom final : public rocksdb::FileSystemWrapper {
 public:
  explicit CompactionRoom(const std::shared_ptr<rocksdb::FileSystem>& below) : FileSystemWrapper(below) {}
  ~CompactionRoom() override;
  const char* Name() const override { return "CompactionRoom"; }

  // The compaction's thread calls both. `bytes` is the size of the input files.
  void begin(const std::string& family, std::uint64_t bytes);
  void end();
  bool is_compacting(const std::string& family) const;

  rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* file,
                                    rocksdb::IODebugContext* context) override;

 private:
  class NewTable;
  bool is_compaction_thread() const;
  rocksdb::IOStatus reserve(const std::string& folder, rocksdb::IODebugContext* context);
};

// Reports the start and end of each compaction to the space check above.
class WatchCompactions final : public rocksdb::EventListener {
 public:
  explicit WatchCompactions(std::shared_ptr<CompactionRoom> room) : room_(std::move(room)) {}
  void OnCompactionBegin(rocksdb::DB*, const rocksdb::CompactionJobInfo& job) override;
  void OnCompactionCompleted(rocksdb::DB*, const rocksdb::CompactionJobInfo&) override { room_->end(); }

 private:
  const std::shared_ptr<CompactionRoom> room_;  // the store's Env holds it too
};

}  // namespace hanse::kv
