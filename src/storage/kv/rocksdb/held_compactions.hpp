// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a store on a disk in memory, where a compaction can be held at its first output file. Flushes and
// compactions run on RocksDB's real threads.
#pragma once

#include <pthread.h>

#include <condition_variable>

#include "storage/kv/rocksdb/failing_disk.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"

namespace hanse::kv {

// Call release() before closing the store, which waits for its compactions.
class HeldCompactions {
 public:
  std::unique_ptr<KvStore> open_store() { return open_rocksdb_on(*env_, "/data", {}, nullptr, kFewTables).value(); }

  // Holds the next `count` compactions that write a file.
  void hold(int count) {
    const std::lock_guard lock(mutex_);
    to_hold_ = count;
  }
  void release() {
    const std::lock_guard lock(mutex_);
    is_released_ = true;
    changed_.notify_all();
  }
  // Returns false if no compaction arrives.
  bool wait_until_held() {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, std::chrono::seconds(60), [this] { return has_held_; });
  }
  int compaction_file_count() const { return compaction_file_count_; }  // The files that compactions have begun.
  std::ptrdiff_t table_count() const {
    return std::ranges::count_if(disk_->files(), [](const auto& file) { return file.first.ends_with(".sst"); });
  }

  // Adds `count` overlapping level-0 files to the family of `tag`.
  static void add_tables(KvStore& store, std::uint8_t tag, int count) {
    for (int i = 0; i < count; ++i) {
      WriteBatch batch;
      batch.put(Bytes{tag, 0x00}, Bytes{1});
      batch.put(Bytes{tag, 0xff}, Bytes{1});
      CHECK(store.write(batch, false).has_value());
      store.settle();
    }
  }

 private:
  struct Files final : rocksdb::FileSystemWrapper {
    explicit Files(HeldCompactions& of) : FileSystemWrapper(of.disk_), held(of) {}
    const char* Name() const override { return "HeldCompactions"; }
    rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                      std::unique_ptr<rocksdb::FSWritableFile>* file,
                                      rocksdb::IODebugContext* context) override {
      std::array<char, 16> thread{};
      pthread_getname_np(pthread_self(), thread.data(), thread.size());
      if (name.ends_with(".sst") && std::string_view(thread.data()).starts_with("rocksdb:low")) held.arrive();
      return FileSystemWrapper::NewWritableFile(name, options, file, context);
    }
    HeldCompactions& held;
  };

  void arrive() {
    ++compaction_file_count_;
    std::unique_lock lock(mutex_);
    if (to_hold_ == 0) return;
    --to_hold_;
    has_held_ = true;
    changed_.notify_all();
    changed_.wait(lock, [this] { return is_released_; });
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::atomic<int> compaction_file_count_ = 0;
  int to_hold_ = 0;
  bool has_held_ = false, is_released_ = false;
  const std::shared_ptr<FailingDisk> disk_ = std::make_shared<FailingDisk>();  // The Env's file system holds it too.
  const std::unique_ptr<rocksdb::Env> env_ = rocksdb::NewCompositeEnv(std::make_shared<Files>(*this));
};

}  // namespace hanse::kv
