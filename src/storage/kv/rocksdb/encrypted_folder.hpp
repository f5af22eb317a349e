// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What lies in the folder of an encrypted store:
//
//   <name>.enc            each file of RocksDB
//   KEYS                  the store's data keys, encrypted under a key of the node
//   KEYS.converting       the same, while a plain store is being encrypted
//   KEYS.problem          why a rotation does not get on
//   KEYS.tmp              a file that is being written and is then renamed; one at a time
//   CURRENT, MANIFEST-*, *.log   a plain store with nothing but the format row of kEncryptedFormatVersion. A release
//                         that knows no encryption refuses it, where it would take the folder for damaged or new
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

// A folder on a disk. All errors name the file; those that no comment names are io.
class EncryptedFolder {
 public:
  EncryptedFolder(rocksdb::FileSystem& disk, std::string path) : disk_(disk), path_(std::move(path)) {}

  const std::string& path() const { return path_; }
  bool has(std::string_view name) const;  // "/KEYS"
  bool is_encrypted() const;              // or in part
  Result<std::vector<std::string>> names() const;
  Result<void> sync() const;
  Result<void> put(std::string_view name, std::string_view bytes) const;  // whole or not at all, and durable

  // A folder without a store gets its first key if `may_begin`. Errors: also bad_config (the store is plain, or half
  // converted), bad_key (the node's ring lacks the key), corrupt.
  Result<StoreKeys> open_keys(const encryption::NodeKeys& node, bool may_begin) const;
  Result<StoreKeys> write_keys(const encryption::Key& node_key, encryption::KeyRing ring,
                               std::string_view name = kStoreKeys) const;
  Result<void> write_format_mark() const;

  // The header of <name>.enc; none: it has none (yet), or it is gone. Errors: also corrupt.
  Result<std::optional<encryption::Header>> header_of(const std::string& name) const;

  // store_encryption.hpp. For the first the caller holds the folder's lock.
  Result<void> convert(const encryption::NodeKeys& node) const;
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
  using Next = std::function<Result<BytesView>()>;  // none: there is no more, for the time being

  static Result<EncryptedCopy> begin(rocksdb::FileSystem& disk, const std::string& path, const encryption::Key& key,
                                     encryption::Layout layout);
  // All that `next` has, up to `size_max` bytes in all. Errors: those of `next`, io (also when it is asked to stop).
  Result<void> add(const Next& next, std::uint64_t size_max = ~0ull, const std::stop_token& stop = {});
  Result<void> sync();    // of frames: more may follow
  Result<void> finish();  // synced and closed

  std::unique_ptr<rocksdb::FSWritableFile> file;
  std::unique_ptr<encryption::Encryptor> encryptor;
  std::uint64_t size = 0;  // of the content

 private:
  Result<void> write_stored();
  Bytes stored_;
};

}  // namespace hanse::kv
