// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes an account's key in the formats of other tools, asking for passwords where they are needed.
#pragma once

#include "client/requests/account_store.hpp"

namespace hanse::key_tools {

// Reads PEM, PKCS#12, a keystore or hex from a source that read_secret() accepts. `suite` applies to the last two,
// which do not name their curve. Errors: bad_key, and those of read_secret().
Result<KeyPair> read_key(const std::string& file, Suite suite, const std::string& password_file);

// Returns whether write_key() would leave the key unencrypted.
bool is_written_unencrypted(const std::string& file, const std::string& password_file);

// Creates a file in the format that its extension names: .hex, or one of format_key()'s. Errors: in_use, bad_key, io.
Result<client::StoredAccount> write_key(const std::string& file, const KeyPair& key, const std::string& password_file);

// Stores a key like store_account(), but succeeds if the directory already contains it.
Result<client::StoredAccount> ensure_stored(const std::string& directory, const KeyPair& key);

}  // namespace hanse::key_tools
