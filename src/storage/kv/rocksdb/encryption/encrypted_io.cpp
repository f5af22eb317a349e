// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/encryption/encrypted_io.hpp"

namespace hanse::kv {
namespace {

using encryption::Layout;
using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;

class EncryptingFile final : public rocksdb::FSWritableFile {
 public:
  explicit EncryptingFile(std::shared_ptr<WrittenFile> written) : written_(std::move(written)) {}
  ~EncryptingFile() override {
    const std::scoped_lock lock(written_->sync_mutex, written_->write_mutex);
    written_->is_closed = true;
    written_->encryptor.reset();
    written_->file.reset();
  }

  using FSWritableFile::Append;
  IOStatus Append(const rocksdb::Slice& data, const IOOptions& options, IODebugContext* context) override {
    const std::lock_guard lock(written_->write_mutex);
    if (!written_->failure.ok()) return written_->failure;
    if (!written_->encryptor) return IOStatus::IOError("cannot append to a finished encrypted file");
    written_->encryptor->add(as_bytes(data.ToStringView()), stored_);
    IOStatus status = write_stored(options, context);
    if (status.ok()) written_->size += data.size();
    return status;
  }
  IOStatus Flush(const IOOptions& options, IODebugContext* context) override {
    const std::lock_guard lock(written_->write_mutex);
    return written_->file->Flush(options, context);
  }
  // RocksDB syncs a table once, when it is whole, and closes it afterwards.
  IOStatus Sync(const IOOptions& options, IODebugContext* context) override {
    const std::lock_guard lock(written_->sync_mutex);
    if (IOStatus ready = before_sync(options, context); !ready.ok()) return ready;
    return written_->file->Sync(options, context);
  }
  IOStatus Close(const IOOptions& options, IODebugContext* context) override {
    const std::lock_guard syncs(written_->sync_mutex);
    const IOStatus ready = before_sync(options, context);
    const std::lock_guard writes(written_->write_mutex);
    written_->is_closed = true;
    written_->encryptor.reset();
    const IOStatus closed = written_->file->Close(options, context);
    return ready.ok() ? closed : ready;
  }
  bool IsSyncThreadSafe() const override { return true; }
  std::uint64_t GetFileSize(const IOOptions&, IODebugContext*) override { return written_->size; }

  // Hints, for which the offsets of the content are near enough to those of the file.
  IOStatus RangeSync(std::uint64_t offset, std::uint64_t size, const IOOptions& options,
                     IODebugContext* context) override {
    const std::lock_guard lock(written_->write_mutex);
    return written_->file->RangeSync(offset, size, options, context);
  }
  void PrepareWrite(std::size_t offset, std::size_t size, const IOOptions& options, IODebugContext* context) override {
    const std::lock_guard lock(written_->write_mutex);
    written_->file->PrepareWrite(offset, size, options, context);
  }
  void SetPreallocationBlockSize(std::size_t size) override {
    const std::lock_guard lock(written_->write_mutex);
    written_->file->SetPreallocationBlockSize(size);
  }

 private:
  IOStatus write_stored(const IOOptions& options, IODebugContext* context) {
    if (!stored_.empty()) written_->failure = written_->file->Append(as_text(stored_), options, context);
    stored_.clear();
    return written_->failure;
  }
  IOStatus before_sync(const IOOptions& options, IODebugContext* context) {
    const std::lock_guard lock(written_->write_mutex);
    if (written_->layout == Layout::frames || !written_->encryptor || !written_->failure.ok()) return written_->failure;
    std::exchange(written_->encryptor, nullptr)->finish(stored_);
    return write_stored(options, context);
  }

  const std::shared_ptr<WrittenFile> written_;
  Bytes stored_;  // of one write; its memory serves the next
};

class DecryptingTable final : public rocksdb::FSRandomAccessFile {
 public:
  DecryptingTable(std::shared_ptr<OpenTable> table, std::string path)
      : table_(std::move(table)), path_(std::move(path)) {}

  IOStatus Read(std::uint64_t offset, std::size_t size, const IOOptions&, rocksdb::Slice* out, char* scratch,
                IODebugContext*) const override {
    const std::shared_lock lock(table_->mutex);
    // RocksDB opens CURRENT in this way too, only to try its options.
    if (table_->key.header.layout != Layout::chunks)
      return IOStatus::NotSupported("random access to an encrypted log", path_);
    const auto got = read_chunks(table_->key, table_->read, offset, {reinterpret_cast<std::uint8_t*>(scratch), size});
    *out = {scratch, got.value_or(0)};
    return got ? IOStatus::OK() : status_about(path_, got.error());
  }

 private:
  const std::shared_ptr<OpenTable> table_;
  const std::string path_;
};

class DecryptingFile final : public rocksdb::FSSequentialFile {
 public:
  DecryptingFile(encryption::Decryptor decryptor, std::string path)
      : decryptor_(std::move(decryptor)), path_(std::move(path)) {}

  IOStatus Read(std::size_t size, const IOOptions&, rocksdb::Slice* out, char* scratch, IODebugContext*) override {
    *out = {scratch, 0};
    while (out->size() < size) {
      if (left_.empty()) {
        const auto next = decryptor_.next();
        if (!next) return status_about(path_, next.error());
        if (next->empty()) break;
        left_ = as_text(*next);
      }
      const std::size_t count = left_.copy(scratch + out->size(), size - out->size());
      left_.remove_prefix(count);
      *out = {scratch, out->size() + count};
    }
    return IOStatus::OK();
  }
  IOStatus Skip(std::uint64_t) override { return IOStatus::NotSupported("seeking in an encrypted file"); }

 private:
  encryption::Decryptor decryptor_;
  const std::string path_;
  std::string_view left_;
};

}  // namespace

IOStatus status_about(const std::string& path, const Error& error) {
  if (error.code == Code::io) return IOStatus::IOError(error.text);
  if (error.code == Code::newer_data) return IOStatus::IOError(encryption::about_file(path, error).text);
  if (error.code == Code::bad_key)
    return IOStatus::Corruption(fmt::format("{} {}, which is not one of this database's data keys", path, error.text));
  return IOStatus::Corruption(encryption::about_file(path, error).text);
}

// Keeps the status text unchanged, because is_unreadable_sector() matches it.
Result<void> result_of(const rocksdb::Status& status) {
  if (status.ok()) return {};
  return fail(status.IsCorruption() ? Code::corrupt : Code::io, "{}",
              status.getState() != nullptr ? status.getState() : status.ToString());
}

encryption::ReadAt reader_of(std::shared_ptr<rocksdb::FSRandomAccessFile> file) {
  return [file = std::move(file)](std::uint64_t offset, std::span<std::uint8_t> into) -> Result<std::size_t> {
    rocksdb::Slice got;
    char* const scratch = reinterpret_cast<char*>(into.data());
    TRY(result_of(file->Read(offset, into.size(), {}, &got, scratch, nullptr)));
    if (got.data() != scratch) std::memcpy(scratch, got.data(), got.size());
    return got.size();
  };
}

std::unique_ptr<rocksdb::FSWritableFile> encrypting(std::shared_ptr<WrittenFile> written) {
  return std::make_unique<EncryptingFile>(std::move(written));
}

std::unique_ptr<rocksdb::FSRandomAccessFile> decrypting(std::shared_ptr<OpenTable> table, std::string path) {
  return std::make_unique<DecryptingTable>(std::move(table), std::move(path));
}

std::unique_ptr<rocksdb::FSSequentialFile> decrypting(encryption::Decryptor decryptor, std::string path) {
  return std::make_unique<DecryptingFile>(std::move(decryptor), std::move(path));
}

}  // namespace hanse::kv
