// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: the store "/data" of a disk in memory, plain or encrypted, without the thread that follows the node's
// keys.
#pragma once

#include "storage/kv/rocksdb/encryption/encrypted_files.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"

namespace hanse::kv {

using TestCipher = std::optional<encryption::Cipher>;  // none: plain

// After so many rotations.
inline encryption::NodeKeys test_keys(encryption::Cipher cipher, std::uint8_t rotations = 0) {
  encryption::NodeKeys keys{"/encryption.ini", {}};
  for (std::uint8_t i = 0; i <= rotations; ++i) keys.ring.insert(keys.ring.begin(), {cipher, {{1, i}}});
  return keys;
}

inline Result<std::shared_ptr<EncryptedFiles>> test_files(rocksdb::Env& env, const encryption::NodeKeys& node) {
  auto keys = EncryptedFolder(*env.GetFileSystem(), "/data").open_keys(node, true);
  if (!keys) return pass(keys);
  return std::make_shared<EncryptedFiles>(env.GetFileSystem(), "/data", std::move(*keys));
}

inline Result<std::unique_ptr<KvStore>> open_test_store(rocksdb::Env& env, TestCipher cipher,
                                                        const StoreMemory& most = {}) {
  const auto files = cipher ? test_files(env, test_keys(*cipher)) : nullptr;
  return files ? open_rocksdb_on(env, "/data", most, *files, kFewTables) : pass(files);
}

}  // namespace hanse::kv
