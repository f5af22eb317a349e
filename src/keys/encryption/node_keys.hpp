// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// encryption.ini: a node's key as its key service wrapped it, the keys that it had earlier, and where that service is.
// One rename changes all three. The file says by its place what is encrypted: whatever lies up to two folders below it,
// but not in the folder of another process. So whoever opens a store or a key by its path needs nothing else, and a
// backup or an archive with a copy of the file is whole.
//
// A process remembers the keys that it has unwrapped. It asks the service once, and a running node does not need it
// until the next rotation. Any thread.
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
// Paths in the text are relative to the folder of `path`. Errors: bad_config, bad_encoding; the second also io.
Result<WrappedKeys> parse_wrapped_keys(std::string_view saved, const std::string& path);
Result<WrappedKeys> load_wrapped_keys(const std::string& path);

// Unwraps the result again, so that nothing is encrypted under a key that the service does not give back.
Result<WrappedKeys> wrap_keys(const KeyService& service, const KeyRing& ring);

struct NodeKeys {
  std::string file;
  KeyRing ring;

  // about_file(), and for a key that is not in the ring what to do.
  Error explain(std::string_view path, const Error& error) const;
};

// The encryption.ini that holds for a file or a store. None: it is not to be encrypted.
std::optional<std::string> keys_file_of(const std::string& path);

// Errors name the file and the service, and are never corrupt.
Result<NodeKeys> load_node_keys(const std::string& keys_file);
// For what is encrypted. Errors: also bad_key (no encryption.ini holds for it).
Result<NodeKeys> keys_for(const std::string& path);

}  // namespace hanse::encryption
