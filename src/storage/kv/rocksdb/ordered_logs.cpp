// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/ordered_logs.hpp"

#include <atomic>
#include <cstring>

namespace hanse::kv {
namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;

constexpr std::size_t kBatchHeaderSize = 12;  // sequence number of the first row(8), number of rows(4), little-endian

// Makes the file's directory entry durable.
IOStatus sync_folder_of(rocksdb::FileSystem& files, const std::string& name, IODebugContext* context) {
  std::unique_ptr<rocksdb::FSDirectory> folder;
  IOStatus status = files.NewDirectory(name.substr(0, name.rfind('/')), {}, &folder, context);
  return status.ok() ? folder->Fsync({}, context) : status;
}

// What every marked batch has after its header.
const std::string& mark() {
  static const std::string mark = [] {
    rocksdb::WriteBatch batch;
    mark_ordered(batch);
    return batch.Data().substr(kBatchHeaderSize);
  }();
  return mark;
}

// Returns the count that mark_ordered() stored in this batch. It is the only data that can follow the mark.
std::uint64_t unlogged_before(std::string_view batch) {
  static const std::string prefix = [] {
    rocksdb::WriteBatch marked;
    mark_ordered(marked, 1);
    return marked.Data().substr(kBatchHeaderSize, marked.Data().size() - kBatchHeaderSize - sizeof(std::uint64_t));
  }();
  std::uint64_t count = 0;
  batch.remove_prefix(kBatchHeaderSize);
  if (batch.starts_with(prefix) && batch.size() >= prefix.size() + sizeof count)
    std::memcpy(&count, batch.data() + prefix.size(), sizeof count);
  return count;
}

}  // namespace

struct OrderedLogs::LogFile {
  LogFile(std::string of_name, std::unique_ptr<rocksdb::FSWritableFile> made)
      : name(std::move(of_name)), file(std::move(made)) {}

  // Concurrent appends are left to the next sync. The kernel reports a write error only once, so the first failure is
  // permanent.
  IOStatus sync(const IOOptions& options, IODebugContext* context) {
    const std::lock_guard one(mutex);
    const std::uint64_t now = appended;
    if (!result.ok() || synced == now) return result;
    result = file->Sync(options, context);
    if (result.ok()) synced = now;
    return result;
  }
  IOStatus sync_name(rocksdb::FileSystem& files) {
    const std::lock_guard one(mutex);
    if (!result.ok() || has_name) return result;
    result = sync_folder_of(files, name, nullptr);
    has_name = result.ok();
    return result;
  }
  IOStatus note(IOStatus done) {
    ++appended;
    return done;
  }

  const std::string name;
  const std::unique_ptr<rocksdb::FSWritableFile> file;
  std::atomic<std::uint64_t> appended = 0;
  std::mutex mutex;  // what follows; RocksDB's own threads ask for a sync once the next log began
  std::uint64_t synced = 0;
  bool has_name = false;
  IOStatus result;
};

class OrderedLogs::Log final : public rocksdb::FSWritableFileWrapper {
 public:
  explicit Log(std::shared_ptr<LogFile> log) : FSWritableFileWrapper(log->file.get()), log_(std::move(log)) {}

  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, IODebugContext* context) override {
    return log_->note(target()->Append(data, options, context));
  }
  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, const rocksdb::DataVerificationInfo& sums,
                  IODebugContext* context) override {
    return log_->note(target()->Append(data, options, sums, context));
  }
  IOStatus Sync(const IOOptions& options, IODebugContext* context) override { return log_->sync(options, context); }
  IOStatus Fsync(const IOOptions& options, IODebugContext* context) override { return log_->sync(options, context); }

 private:
  const std::shared_ptr<LogFile> log_;
};

IOStatus OrderedLogs::NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                      std::unique_ptr<rocksdb::FSWritableFile>* file, IODebugContext* context) {
  const bool is_log = name.ends_with(".log");
  if (is_log)
    if (IOStatus synced = sync(); !synced.ok()) return synced;
  IOStatus made = FileSystemWrapper::NewWritableFile(name, options, file, context);
  if (!made.ok() || !is_log) return made;
  const auto log = std::make_shared<LogFile>(name, std::move(*file));
  *file = std::make_unique<Log>(log);
  const std::lock_guard lock(mutex_);
  newest_ = log;
  return made;
}

IOStatus OrderedLogs::sync() {
  std::shared_ptr<LogFile> newest;
  {
    const std::lock_guard lock(mutex_);
    newest = newest_;
  }
  if (!newest) return IOStatus::OK();
  IOStatus synced = newest->sync({}, nullptr);
  return synced.ok() ? newest->sync_name(*target()) : synced;
}

void mark_ordered(rocksdb::WriteBatch& batch, std::uint64_t unlogged_count) {
  static_cast<void>(batch.PutLogData("o"));
  if (unlogged_count > 0)
    static_cast<void>(batch.PutLogData({reinterpret_cast<const char*>(&unlogged_count), sizeof unlogged_count}));
}

rocksdb::WalFilter::WalProcessingOption SequenceCheck::LogRecordFound(unsigned long long, const std::string& log_name,
                                                                      const rocksdb::WriteBatch& batch,
                                                                      rocksdb::WriteBatch*, bool*) {
  std::uint64_t first = 0;
  std::memcpy(&first, batch.Data().data(), sizeof first);
  const bool connects = next_ == 0 || first == next_ + unlogged_before(batch.Data());
  next_ = first + batch.Count();
  if (connects) return WalProcessingOption::kContinueProcessing;
  if (!std::string_view(batch.Data()).substr(kBatchHeaderSize).starts_with(mark()))
    return WalProcessingOption::kStopReplay;
  damaged_before_ = log_name;
  return WalProcessingOption::kCorruptedRecord;
}

}  // namespace hanse::kv
