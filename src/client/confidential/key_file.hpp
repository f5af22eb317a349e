// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An encryption key is stored as an account's key file. The file's private key is the seed of the encryption key.
#pragma once

#include <string>

#include "client/prover/secret_key.hpp"
#include "crypto/suite.hpp"

namespace hanse::wallet {

// Creates an encrypted keystore and returns its public key. It prompts if `password_file` is empty.
// Errors: in_use, bad_key, io.
Result<confidential::Point> create_key_file(const std::string& file, const std::string& password_file);

// Accepts any format of key_tools::read_key(), except a hardware key. Errors: those of read_key().
Result<confidential::SecretKey> load_key(const std::string& file, const std::string& password_file);

// Fails with bad_key if `key` is derived from the signing key, because one stolen file would then suffice to spend.
Result<void> check_keys_differ(const confidential::SecretKey& key, const KeyPair& signer);

}  // namespace hanse::wallet
