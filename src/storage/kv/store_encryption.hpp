// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Administers database encryption (docs/operate/encryption.md). open_rocksdb() does not need these functions: it
// encrypts if an encryption.ini applies to the directory (keys/encryption/node_keys.hpp), and rejects a database that
// does not match.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress.hpp"
#include "base/result.hpp"

namespace hanse::kv {

// Encrypts a closed database file by file, even a corrupt one. Does nothing if it is already encrypted. After a crash,
// the call must be repeated before the database can be opened. Fails with in_use, io or a key error.
Result<void> encrypt_store(const std::string& folder, const OnProgress& on_progress = {});

// Re-encrypts a closed database under the node's newest key; an open one does so itself. Fails as open_rocksdb() does.
Result<void> reencrypt_store(const std::string& folder, const OnProgress& on_progress = {});

struct StoreEncryption {
  enum class State : std::uint8_t {
    plain,
    half_encrypted,  // encrypt_store() was cut short
    rotating,        // some of it is under an earlier key
    encrypted,
  };
  State state = State::plain;
  std::uint64_t file_count = 0, files_left = 0;  // files_left counts the files under an older key.
  std::string problem;                           // The reason why the rotation is stalled.
};

// Reads the encryption status, even while the node runs. Fails with io, corrupt or a key error.
Result<StoreEncryption> encryption_of(const std::string& folder);

bool contains_store(const std::string& folder);  // Also true for an incomplete or encrypted database.

}  // namespace hanse::kv
