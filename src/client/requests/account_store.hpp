// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The accounts of a person: a folder of PEM files named by address, mode 0600 (keys/key_file.hpp).
#pragma once

#include <string>
#include <vector>

#include "keys/key_file.hpp"

namespace hanse::client {

struct StoredAccount {
  Address address;
  Suite suite = Suite::standard;
  std::string file;
};

std::string default_account_folder();          // $HOME/.hanse/accounts

// Errors: io, in_use (the account is there already: it is never overwritten).
Result<StoredAccount> store_account(const std::string& folder, const KeyPair& key);
Result<std::vector<StoredAccount>> list_accounts(const std::string& folder);   // by address; none for an absent folder

// What people write for an account that signs: "test0" to "test9" (test_accounts.hpp), an address in `folder`, or the
// name of a file that holds PEM. Errors: bad_key (64 hex digits among them: a secret has no place on a command line),
// not_found, io.
Result<KeyPair> find_account(const std::string& folder, const std::string& name, Suite suite);

// The forms of a key: PEM, PKCS#12, a keystore of Ethereum's wallets, or 64 hex digits. The last two do not say their
// suite: `suite` does. Errors: bad_key.
Result<KeyPair> parse_key(std::string_view text, Suite suite, std::string_view password = {});
bool needs_password(std::string_view text);

// What `file` is to hold, by its ending: .pem, .p12 or .pfx, .json. Errors: bad_key (another ending; no password where
// the form wants one).
Result<std::string> format_key(const std::string& file, const KeyPair& key, std::string_view password);

}  // namespace hanse::client
