// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What commands do to the encryption of a store (docs/ENCRYPTION.md). open_rocksdb() needs none of it: it encrypts
// where an encryption.ini holds for the folder (keys/encryption/node_keys.hpp), and refuses a store that does not
// fit.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.hpp"

namespace hanse::kv {

// Encrypts a store that nobody has open, file by file, whether or not it is damaged. One that is encrypted stays as it
// is. After a crash the store opens again only when this has been repeated. Errors: in_use, io, those of its keys.
Result<void> encrypt_store(const std::string& folder);

// Brings a store that nobody has open under the node's newest key; an open one does that by itself. Errors: those of
// open_rocksdb().
Result<void> reencrypt_store(const std::string& folder);

struct StoreEncryption {
  enum class State : std::uint8_t {
    plain,
    half_encrypted,  // encrypt_store() was cut short
    rotating,        // some of it is under an earlier key
    encrypted,
  };
  State state = State::plain;
  std::uint64_t file_count = 0, files_left = 0;  // the second: under an earlier key
  std::string problem;                           // why the process that has it open does not get on
};

// Changes nothing, and may run beside the node. Errors: io, corrupt, those of its keys.
Result<StoreEncryption> encryption_of(const std::string& folder);

bool holds_store(const std::string& folder);  // whole or not, encrypted or not

}  // namespace hanse::kv
