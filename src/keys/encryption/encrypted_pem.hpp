// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stored form of an encrypted node's private keys: the PEM text as an encrypted file, in hex between PEM-like
// delimiters. read_pem_file() decrypts it transparently.
#pragma once

#include "keys/encryption/key_ring.hpp"

namespace hanse::encryption {

bool is_encrypted_pem(std::string_view text);
// Returns true if the text contains a private key without a password.
bool has_open_private_key(std::string_view text);

std::string encrypt_pem(const Key& key, std::string_view pem);
// Returns the encrypted file between the delimiters. Errors: corrupt.
Result<Bytes> encrypted_bytes_in(std::string_view text);
// Returns the original text. Errors: those of keys_for(), and bad_key, also for damage: `corrupt` is for databases.
Result<std::string> decrypt_pem(const std::string& path, std::string_view text);

// What to write to `path`: `text`, or its encrypted form where it is a private key in the conf/, groups/ or site/ of an
// encrypted node. Errors: those of load_node_keys().
Result<std::string> as_stored(const std::string& path, std::string_view text);

}  // namespace hanse::encryption
