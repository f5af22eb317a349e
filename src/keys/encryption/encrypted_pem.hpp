// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's private keys as it stores them: the PEM text as an encrypted file, in hex between two lines like PEM's.
// read_pem_file() opens them, so whoever reads a key by its path gets the text that it had.
#pragma once

#include "keys/encryption/key_ring.hpp"

namespace hanse::encryption {

bool is_encrypted_pem(std::string_view text);
bool has_open_private_key(std::string_view text);  // which no password protects

std::string encrypt_pem(const Key& key, std::string_view pem);
Result<Bytes> encrypted_bytes_in(std::string_view text);  // corrupt
// Errors: bad_key (also for damage, which is no store's), and those of keys_for().
Result<std::string> decrypt_pem(const std::string& path, std::string_view text);

// What to write to `path`: `text`, or its encrypted form where it is a private key in the conf/, groups/ or site/ of an
// encrypted node. Errors: those of load_node_keys().
Result<std::string> as_stored(const std::string& path, std::string_view text);

}  // namespace hanse::encryption
