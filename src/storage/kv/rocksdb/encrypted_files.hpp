// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files of an encrypted store as RocksDB and our checks see them: with their own names, sizes and content. Keys of
// rows, indexes and the MANIFEST are hidden like values, and a byte that was changed is a Corruption that names the
// file.
//
// A rotation works below RocksDB, which knows nothing of it. New files take a new data key; each old one is written
// again under it and renamed over itself, also while it is open; then the old key is dropped. At every moment KEYS has
// the key of every file, so a crash loses nothing and the next opening goes on.
#pragma once

#include <map>

#include "storage/kv/rocksdb/encrypted_folder.hpp"
#include "storage/kv/rocksdb/encrypted_io.hpp"

namespace hanse::kv {

class EncryptedFiles final : public rocksdb::FileSystemWrapper {
 public:
  EncryptedFiles(const std::shared_ptr<rocksdb::FileSystem>& disk, const std::string& folder, StoreKeys keys)
      : FileSystemWrapper(disk), folder_(*disk, folder), keys_(std::move(keys)) {}
  static const char* kClassName() { return "EncryptedFiles"; }
  const char* Name() const override { return kClassName(); }
  const EncryptedFolder& folder() const { return folder_; }

  // Brings all files under a data key that is as young as the node's newest. False: tables under an earlier key are
  // still being written, so ask again. One thread at a time. Errors: io, corrupt, bad_key (the ring is not this
  // node's); the store goes on.
  Result<bool> rotate(const encryption::NodeKeys& node, const std::stop_token& stop = {});

  // For a copy of the store, which holds this lock while it works.
  std::unique_lock<std::mutex> pause_rotation();
  Result<void> copy_beginning(const std::string& from, const std::string& to, std::uint64_t size);
  Result<void> copy_keys(const std::string& to_folder);

  // ---- what RocksDB asks
  using Status = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Context = rocksdb::IODebugContext;

  Status NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                         std::unique_ptr<rocksdb::FSWritableFile>* out, Context* context) override;
  Status NewSequentialFile(const std::string& name, const rocksdb::FileOptions& options,
                           std::unique_ptr<rocksdb::FSSequentialFile>* out, Context* context) override;
  Status NewRandomAccessFile(const std::string& name, const rocksdb::FileOptions& options,
                             std::unique_ptr<rocksdb::FSRandomAccessFile>* out, Context* context) override;
  Status FileExists(const std::string& name, const Options& options, Context* context) override;
  Status GetChildren(const std::string& folder, const Options& options, std::vector<std::string>* out,
                     Context* context) override;
  Status GetChildrenFileAttributes(const std::string& folder, const Options& options,
                                   std::vector<rocksdb::FileAttributes>* out, Context* context) override;
  Status GetFileSize(const std::string& name, const Options& options, std::uint64_t* size, Context* context) override;
  Status GetFileModificationTime(const std::string& name, const Options& options, std::uint64_t* time,
                                 Context* context) override;
  Status DeleteFile(const std::string& name, const Options& options, Context* context) override;
  Status RenameFile(const std::string& from, const std::string& to, const Options& options, Context* context) override;
  Status Truncate(const std::string& name, std::size_t size, const Options& options, Context* context) override;

  // These would write a file a second time, or go round the encryption. RocksDB 7.8 calls the first for the log that it
  // has recovered, only to give back its spare room, and takes this answer.
  Status ReopenWritableFile(const std::string& name, const rocksdb::FileOptions&,
                            std::unique_ptr<rocksdb::FSWritableFile>*, Context*) override {
    return refused(name);
  }
  Status ReuseWritableFile(const std::string& name, const std::string&, const rocksdb::FileOptions&,
                           std::unique_ptr<rocksdb::FSWritableFile>*, Context*) override {
    return refused(name);
  }
  Status NewRandomRWFile(const std::string& name, const rocksdb::FileOptions&,
                         std::unique_ptr<rocksdb::FSRandomRWFile>*, Context*) override {
    return refused(name);
  }
  Status NewMemoryMappedFileBuffer(const std::string& name,
                                   std::unique_ptr<rocksdb::MemoryMappedFileBuffer>*) override {
    return refused(name);
  }
  Status NewLogger(const std::string& name, const Options&, std::shared_ptr<rocksdb::Logger>*, Context*) override {
    return refused(name);
  }
  Status LinkFile(const std::string& name, const std::string&, const Options&, Context*) override {
    return refused(name);
  }

 private:
  static Status refused(const std::string& name) { return Status::NotSupported("in an encrypted store", name); }
  encryption::KeyRing ring() const;
  Status open_decryptor(const std::string& name, std::optional<encryption::Decryptor>& out);
  Status open_table(const std::string& name, OpenTable& out);
  void forget(const std::string& name);

  Result<void> set_keys(const encryption::Key& node_key, encryption::KeyRing ring);
  Result<bool> bring_under(const encryption::Key& key, const std::string& name, const std::stop_token& stop);
  Result<bool> rewrite(const std::string& name, WrittenFile* log, std::uint64_t size_max, const std::stop_token& stop);
  Result<bool> rename_over(const std::string& name);

  const EncryptedFolder folder_;
  std::atomic<int> waiting_copies_ = 0;
  std::mutex rotation_mutex_;  // first; then those of a WrittenFile; then the next one
  mutable std::mutex mutex_;   // for what follows, and between a rotation's rename and the opening of a file
  StoreKeys keys_;
  std::map<std::string, std::shared_ptr<WrittenFile>> written_;  // by this process; RocksDB's writer has it too
  std::map<std::string, std::weak_ptr<OpenTable>> tables_;
  std::atomic<std::uint64_t> rename_count_ = 0;
  std::string rewritten_;  // the file that is being written again, until RocksDB removes or replaces it
};

}  // namespace hanse::kv
