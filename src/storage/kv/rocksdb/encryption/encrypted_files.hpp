// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A file system that presents an encrypted database with its plaintext names, sizes and contents. Keys, indexes and the
// MANIFEST are encrypted like values. A modified byte causes a Corruption status that names the file.
//
// Key rotation is invisible to RocksDB. New files use a new data key; each old file is re-encrypted and replaced by a
// rename, even while it is open; then the old key is dropped. KEYS always contains the key of every file, so a crash
// loses nothing and the next open resumes the rotation.
#pragma once

#include <map>

#include "storage/kv/rocksdb/encryption/encrypted_folder.hpp"
#include "storage/kv/rocksdb/encryption/encrypted_io.hpp"

namespace hanse::kv {

class EncryptedFiles final : public rocksdb::FileSystemWrapper {
 public:
  EncryptedFiles(const std::shared_ptr<rocksdb::FileSystem>& disk, const std::string& folder, StoreKeys keys)
      : FileSystemWrapper(disk), folder_(*disk, folder), keys_(std::move(keys)) {}
  const char* Name() const override { return "EncryptedFiles"; }
  const EncryptedFolder& folder() const { return folder_; }

  // Re-encrypts all files under a data key as recent as the node's newest key. Returns false if files are still being
  // written under an older key; call it again then. Only one thread may call at a time. Fails with io, corrupt or
  // bad_key (the key ring is another node's); the database remains usable.
  Result<bool> rotate(const encryption::NodeKeys& node, const std::stop_token& stop = {},
                      const OnProgress& on_progress = {});

  // Pauses rotation while the returned lock is held, so that the database can be copied.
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

  // These would rewrite a file or bypass encryption, so they are unsupported. RocksDB 7.8 calls the first only to free
  // the preallocated space of a recovered WAL, and tolerates the failure.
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
  static Status refused(const std::string& name) { return Status::NotSupported("in an encrypted database", name); }
  encryption::KeyRing ring() const;
  Status open_decryptor(const std::string& name, std::optional<encryption::Decryptor>& out);
  Status open_table(const std::string& name, OpenTable& out);
  void forget(const std::string& name);

  Result<void> set_keys(const encryption::Key& node_key, encryption::KeyRing ring);
  Result<bool> reencrypt_file(const encryption::Key& key, const std::string& name, const std::stop_token& stop);
  Result<bool> rewrite(const std::string& name, WrittenFile* log, std::uint64_t size_max, const std::stop_token& stop);
  Result<bool> rename_over(const std::string& name);

  const EncryptedFolder folder_;
  std::atomic<int> waiting_copies_ = 0;
  std::mutex rotation_mutex_;  // Lock order: rotation_mutex_, a WrittenFile's mutexes, mutex_.
  mutable std::mutex mutex_;   // Guards the members below, and orders a rotation's rename with the opening of a file.
  StoreKeys keys_;
  std::map<std::string, std::shared_ptr<WrittenFile>> written_;  // by this process; RocksDB's writer has it too
  std::map<std::string, std::weak_ptr<OpenTable>> tables_;
  std::atomic<std::uint64_t> rename_count_ = 0;
  std::string rewritten_;  // the file that is being written again, until RocksDB removes or replaces it
};

}  // namespace hanse::kv
