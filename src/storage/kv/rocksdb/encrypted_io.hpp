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

// An error of reading `path`, and back. A key that the store lacks is damage: the file is not the store's.
rocksdb::IOStatus status_about(const std::string& path, const Error& error);
Result<void> result_of(const rocksdb::Status& status);  // corrupt, io

// The copies of the function share the file.
encryption::ReadAt reader_of(std::shared_ptr<rocksdb::FSRandomAccessFile> file);

// A file while it is written, and its size afterwards. A rotation puts another file and key behind a log that is open:
// it holds both mutexes, the one for syncs first.
struct WrittenFile {
  std::mutex sync_mutex, write_mutex;
  std::unique_ptr<rocksdb::FSWritableFile> file;
  std::unique_ptr<encryption::Encryptor> encryptor;  // null: it takes no more
  encryption::Layout layout = encryption::Layout::frames;
  encryption::KeyId key;
  rocksdb::IOStatus failure;  // what follows a write that failed could not be read
  bool is_closed = false;
  std::atomic<std::uint64_t> size = 0;  // of the content
};
std::unique_ptr<rocksdb::FSWritableFile> encrypting(std::shared_ptr<WrittenFile> written);  // EncryptedFiles has it too

// A table for all its readers. A rotation replaces it, so that the old file's space comes back.
struct OpenTable {
  std::shared_mutex mutex;
  encryption::ReadAt read;
  encryption::FileKey key;
};
std::unique_ptr<rocksdb::FSRandomAccessFile> decrypting(std::shared_ptr<OpenTable> table, std::string path);

std::unique_ptr<rocksdb::FSSequentialFile> decrypting(encryption::Decryptor decryptor, std::string path);

}  // namespace hanse::kv
