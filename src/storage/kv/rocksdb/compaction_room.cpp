// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/compaction_room.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

#include "storage/kv/kv_store.hpp"

namespace hanse::kv {
namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;

// RocksDB retries a compaction if the error is marked retryable and is not NoSpace.
IOStatus ends_this_compaction(const std::string& text) {
  IOStatus status = IOStatus::IOError(text);
  status.SetRetryable(true);
  return status;
}
IOStatus ends_this_compaction(const IOStatus& status) {
  if (status.ok()) return IOStatus::OK();
  return ends_this_compaction(status.ToString());
}

struct RunningCompaction {
  const CompactionRoom* room = nullptr;
  std::string family;
  std::uint64_t bytes_left = 0;  // What it may still write.
  std::optional<dev_t> disk;     // Set once space is reserved there. A compaction that only moves files reserves none.
};

struct RunningCompactions {
  std::mutex mutex;
  std::map<std::thread::id, RunningCompaction> by_thread;
};

// Like RocksDB's threads, this list belongs to the process. Those threads may outlive static objects.
RunningCompactions& running_compactions() {
  static auto* const running = new RunningCompactions;
  return *running;
}

void note_written(std::uint64_t bytes) {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  const auto own = by_thread.find(std::this_thread::get_id());
  if (own != by_thread.end()) own->second.bytes_left -= std::min(own->second.bytes_left, bytes);
}

}  // namespace

class CompactionRoom::NewTable final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  explicit NewTable(std::unique_ptr<rocksdb::FSWritableFile> file) : FSWritableFileOwnerWrapper(std::move(file)) {}

  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, IODebugContext* context) override {
    note_written(data.size());
    return ends_this_compaction(target()->Append(data, options, context));
  }
  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, const rocksdb::DataVerificationInfo& sums,
                  IODebugContext* context) override {
    note_written(data.size());
    return ends_this_compaction(target()->Append(data, options, sums, context));
  }
  IOStatus Sync(const IOOptions& options, IODebugContext* context) override {
    return ends_this_compaction(target()->Sync(options, context));
  }
  IOStatus Fsync(const IOOptions& options, IODebugContext* context) override {
    return ends_this_compaction(target()->Fsync(options, context));
  }
  IOStatus RangeSync(std::uint64_t offset, std::uint64_t size, const IOOptions& options,
                     IODebugContext* context) override {
    return ends_this_compaction(target()->RangeSync(offset, size, options, context));
  }
  IOStatus Close(const IOOptions& options, IODebugContext* context) override {
    return ends_this_compaction(target()->Close(options, context));
  }
};

// RocksDB does not report the end of a compaction while the database closes.
CompactionRoom::~CompactionRoom() {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  std::erase_if(by_thread, [this](const auto& one) { return one.second.room == this; });
}

void CompactionRoom::begin(const std::string& family, std::uint64_t bytes) {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  by_thread[std::this_thread::get_id()] = {this, family, bytes, std::nullopt};
}

void CompactionRoom::end() {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  by_thread.erase(std::this_thread::get_id());
}

bool CompactionRoom::is_compacting(const std::string& family) const {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  return std::ranges::any_of(by_thread,
                             [&](const auto& one) { return one.second.room == this && one.second.family == family; });
}

bool CompactionRoom::is_compaction_thread() const {
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  const auto own = by_thread.find(std::this_thread::get_id());
  return own != by_thread.end() && own->second.room == this;
}

IOStatus CompactionRoom::reserve(const std::string& folder, IODebugContext* context) {
  std::uint64_t free = 0;
  if (!GetFreeSpace(folder, {}, &free, context).ok()) return IOStatus::OK();
  struct stat status{};
  const dev_t disk = ::stat(folder.c_str(), &status) == 0 ? status.st_dev : 0;
  auto& [mutex, by_thread] = running_compactions();
  const std::lock_guard lock(mutex);
  RunningCompaction& own = by_thread.at(std::this_thread::get_id());
  own.disk = disk;
  std::uint64_t needed = kSpareBytes;
  for (const auto& [thread, compaction] : by_thread)
    if (compaction.disk == disk) needed += compaction.bytes_left;
  if (free >= needed) return IOStatus::OK();
  own.disk.reset();
  return ends_this_compaction(
      fmt::format("compaction temporarily needs {} MiB, but only {} MiB is available; free some disk space",
                  needed >> 20, free >> 20));
}

IOStatus CompactionRoom::NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                         std::unique_ptr<rocksdb::FSWritableFile>* file, IODebugContext* context) {
  if (!name.ends_with(".sst") || !is_compaction_thread())
    return FileSystemWrapper::NewWritableFile(name, options, file, context);
  if (IOStatus reserved = reserve(name.substr(0, name.rfind('/')), context); !reserved.ok()) return reserved;
  IOStatus made = FileSystemWrapper::NewWritableFile(name, options, file, context);
  if (made.ok()) *file = std::make_unique<NewTable>(std::move(*file));
  return ends_this_compaction(made);
}

void WatchCompactions::OnCompactionBegin(rocksdb::DB*, const rocksdb::CompactionJobInfo& job) {
  std::uint64_t bytes = 0;
  for (const std::string& table : job.input_files) {
    std::uint64_t size = 0;
    if (room_->GetFileSize(table, {}, &size, nullptr).ok()) bytes += size;
  }
  room_->begin(job.cf_name, bytes);
}

}  // namespace hanse::kv
