// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// encryption.ini contains a node's wrapped key, its earlier keys and the address of its key service, so one rename
// replaces all three atomically.
//
// The file's location decides what is encrypted: it applies to paths up to two directories below it, except those in
// another process's directory. A path is therefore enough to find the keys of a database or a private key, and a backup
// or archive that includes a copy of the file is self-contained.
//
// Unwrapped keys are cached in the process, so a running node needs the service again only after a key rotation. All
// functions are thread-safe.
#pragma once

#include "keys/encryption/encrypted_file.hpp"
#include "keys/encryption/key_service.hpp"

namespace hanse::encryption {

constexpr char kKeysFileName[] = "encryption.ini";

struct WrappedKeys {
  KeyService service;
  Cipher cipher = Cipher::aes;
  KeyId id;
  Bytes wrapped;
  Bytes earlier;  // the rest of the ring, encrypted under this key; empty: there is none

  bool operator==(const WrappedKeys&) const = default;
};

std::string to_text(const WrappedKeys& keys);
// Parses the file's text. Paths in it are relative to the directory of `path`. Errors: bad_config, bad_encoding.
Result<WrappedKeys> parse_wrapped_keys(std::string_view saved, const std::string& path);
// Reads and parses the file. Errors: io, bad_config, bad_encoding.
Result<WrappedKeys> load_wrapped_keys(const std::string& path);

// Wraps the ring and verifies that the service can unwrap it, before anything is encrypted with it.
Result<WrappedKeys> wrap_keys(const KeyService& service, const KeyRing& ring);

struct NodeKeys {
  std::string file;
  KeyRing ring;

  // Adds the file's name to the error, and advice if the file's key is not in the ring.
  Error explain(std::string_view path, const Error& error) const;
};

// Returns the encryption.ini that applies to a file or database, or nothing if the path is not to be encrypted.
std::optional<std::string> keys_file_of(const std::string& path);

// Returns the unwrapped keys. Errors name the file and the service, and are never `corrupt`.
Result<NodeKeys> load_node_keys(const std::string& keys_file);
// Loads the keys of an encrypted path. Fails as load_node_keys() does, or with bad_key if no encryption.ini applies.
Result<NodeKeys> keys_for(const std::string& path);

}  // namespace hanse::encryption
