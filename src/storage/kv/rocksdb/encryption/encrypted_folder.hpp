// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The directory of an encrypted database contains:
//
//   <name>.enc       each RocksDB file
//   KEYS             the data keys, encrypted under a key of the node
//   KEYS.converting  the data keys while a plaintext database is being encrypted
//   KEYS.problem     the reason why a rotation is stalled
//   KEYS.tmp         the one file that is being written and will be renamed
// CURRENT, MANIFEST-* and *.log form a plaintext database that contains only kEncryptedFormatVersion, so that a release
// without encryption rejects the directory instead of treating it as corrupt or new.
#pragma once

#include <rocksdb/file_system.h>

#include <stop_token>

#include "keys/encryption/node_keys.hpp"
#include "storage/kv/store_encryption.hpp"

namespace hanse::kv {

constexpr std::uint32_t kEncryptedFormatVersion = 5;
constexpr char kEncryptedSuffix[] = ".enc", kStoreKeys[] = "/KEYS", kConvertingKeys[] = "/KEYS.converting",
               kRotationProblem[] = "/KEYS.problem", kTemporary[] = "/KEYS.tmp";

encryption::Layout layout_of(std::string_view name);  // as RocksDB calls the file

struct StoreKeys {
  encryption::KeyRing ring;
  encryption::KeyId wrapped_by;
  std::string stored;  // the bytes of KEYS
};

// Accesses such a directory. Every error names the file, and its code is io unless stated otherwise.
class EncryptedFolder {
 public:
  EncryptedFolder(rocksdb::FileSystem& disk, std::string path) : disk_(disk), path_(std::move(path)) {}

  const std::string& path() const { return path_; }
  bool has(std::string_view name) const;  // "/KEYS"
  bool is_encrypted() const;              // Also true if it is partly encrypted.
  Result<std::vector<std::string>> names() const;
  Result<void> sync() const;
  Result<void> put(std::string_view name, std::string_view bytes) const;  // Writes a file atomically and durably.

  // Loads the data keys. If there is no database and `may_begin` is set, creates the first key. Fails with bad_config
  // (the database is plaintext or half converted), bad_key (the node's ring lacks the key) or corrupt.
  Result<StoreKeys> open_keys(const encryption::NodeKeys& node, bool may_begin) const;
  Result<StoreKeys> write_keys(const encryption::Key& node_key, encryption::KeyRing ring,
                               std::string_view name = kStoreKeys) const;
  Result<void> write_format_mark() const;

  // Returns the header of <name>.enc, or nothing if the file is missing or has no header yet. May fail with corrupt.
  Result<std::optional<encryption::Header>> header_of(const std::string& name) const;

  // These implement store_encryption.hpp. The caller of convert() must hold the directory's lock.
  Result<void> convert(const encryption::NodeKeys& node, const OnProgress& on_progress = {}) const;
  Result<StoreEncryption> state(const encryption::NodeKeys& node) const;

 private:
  Result<StoreKeys> read_keys(const encryption::NodeKeys& node, std::string_view name) const;
  Result<void> encrypt_file(const encryption::Key& key, const std::string& name) const;

  rocksdb::FileSystem& disk_;
  const std::string path_;
};

// An encrypted file that is written from a source in pieces.
class EncryptedCopy {
 public:
  using Next = std::function<Result<BytesView>()>;  // Returns an empty view if no more data is available now.

  static Result<EncryptedCopy> begin(rocksdb::FileSystem& disk, const std::string& path, const encryption::Key& key,
                                     encryption::Layout layout);
  // Appends data from `next` up to a total of `size_max` bytes. Fails as `next` does, or with io (also when stopped).
  Result<void> add(const Next& next, std::uint64_t size_max = ~0ull, const std::stop_token& stop = {});
  Result<void> sync();    // of frames: more may follow
  Result<void> finish();  // Syncs and closes the file.

  std::unique_ptr<rocksdb::FSWritableFile> file;
  std::unique_ptr<encryption::Encryptor> encryptor;
  std::uint64_t size = 0;  // of the content

 private:
  Result<void> write_stored();
  Bytes stored_;
};

}  // namespace hanse::kv
