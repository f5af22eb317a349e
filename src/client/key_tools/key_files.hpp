// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes an account's key in the formats of other tools, asking for passwords where they are needed.
#pragma once

#include "client/requests/account_store.hpp"

namespace hanse::key_tools {

// Reads PEM, PKCS#12, a keystore or hex from a source that read_secret() accepts. `suite` applies to the last two,
// which do not name their curve. Errors: bad_key, and those of read_secret().
Result<KeyPair> read_key(const std::string& file, Suite suite, const std::string& password_file);

// Creates a file in the format that its extension names: .hex, or one of format_key()'s. Errors: in_use, bad_key, io.
Result<client::StoredAccount> write_key(const std::string& file, const KeyPair& key, const std::string& password_file);

// A copy of an encrypted key is encrypted too, unless `is_unencrypted` is set.
struct KeyCopy {
  std::string file;
  std::string password_file;  // Without it, the user is prompted if the copy needs a password.
  bool is_unencrypted = false;
};

// Writes the key that read_key() finds in `input`. If `copy` names no password file, an encrypted key keeps the one in
// `password_file`. Errors: those of read_key() and write_key().
Result<client::StoredAccount> convert_key(const std::string& input, Suite suite, const std::string& password_file,
                                          KeyCopy copy);
// Writes an account that client::find_account() finds. Errors: those of that function and of write_key().
Result<client::StoredAccount> export_key(const std::string& directory, const std::string& name, Suite suite,
                                         const KeyCopy& copy);

// Stores a key like store_account(), but succeeds if the directory already contains it.
Result<client::StoredAccount> ensure_stored(const std::string& directory, const KeyPair& key);

}  // namespace hanse::key_tools
