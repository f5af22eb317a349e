// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Single encrypted files as RocksDB reads and writes them. Their bytes are in keys/encryption/encrypted_file.hpp.
#pragma once

#include <rocksdb/file_system.h>

#include <atomic>
#include <mutex>
#include <shared_mutex>

#include "keys/encryption/encrypted_file.hpp"

namespace hanse::kv {

// Converts an error from reading `path` to a status. An unknown key is corruption: the file is another database's.
rocksdb::IOStatus status_about(const std::string& path, const Error& error);
Result<void> result_of(const rocksdb::Status& status);  // corrupt, io

// The copies of the function share the file.
encryption::ReadAt reader_of(std::shared_ptr<rocksdb::FSRandomAccessFile> file);

// A file that is being written; its size remains available afterwards. A rotation replaces the file and key of an open
// WAL while it holds both mutexes, sync_mutex first.
struct WrittenFile {
  std::mutex sync_mutex, write_mutex;
  std::unique_ptr<rocksdb::FSWritableFile> file;
  std::unique_ptr<encryption::Encryptor> encryptor;  // Null once the file accepts no more writes.
  encryption::Layout layout = encryption::Layout::frames;
  encryption::KeyId key;
  rocksdb::IOStatus failure;  // A write error is permanent, because later data would be unreadable.
  bool is_closed = false;
  std::atomic<std::uint64_t> size = 0;  // of the content
};
std::unique_ptr<rocksdb::FSWritableFile> encrypting(std::shared_ptr<WrittenFile> written);  // EncryptedFiles has it too

// An SST file shared by its readers. A rotation replaces it, so that the old file's space is freed.
struct OpenTable {
  std::shared_mutex mutex;
  encryption::ReadAt read;
  encryption::FileKey key;
};
std::unique_ptr<rocksdb::FSRandomAccessFile> decrypting(std::shared_ptr<OpenTable> table, std::string path);

std::unique_ptr<rocksdb::FSSequentialFile> decrypting(encryption::Decryptor decryptor, std::string path);

}  // namespace hanse::kv
