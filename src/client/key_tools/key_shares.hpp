// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits an account's key into share files, and recovers it. A share file is text: the words of one or more shares,
// and comments that start with #. A comment names the account, because SLIP-39 records neither the curve nor anything
// that would reveal a wrong passphrase.
#pragma once

#include "client/key_tools/secret_input.hpp"
#include "client/key_tools/slip39.hpp"
#include "crypto/suite.hpp"

namespace hanse::key_tools {

struct SplitRequest {
  std::string directory;  // must be absent or empty
  std::uint32_t threshold = 2, count = 3;
  PassphraseSource passphrase;
};

// Writes all share files or none, and returns their paths. Errors: bad_key, io, and those of read_passphrase().
Result<std::vector<std::string>> split_key(const KeyPair& key, const SplitRequest& request);

struct ShareCollection {
  std::vector<slip39::NamedShare> shares;
  std::optional<Address> account;  // from the comments
};

// Adds the shares of a file, which has either one share per line, or a single share on any number of lines.
// Errors: bad_key, which names the file and line.
Result<void> add_shares(const SecretInput& input, ShareCollection& collection);

struct RecoveryRequest {
  std::vector<std::string> files;  // If empty, shares are requested at the terminal until there are enough.
  PassphraseSource passphrase;
  std::string account;  // the expected address; overrides the comments
};

struct RecoveredSecret {
  Bytes secret;
  std::optional<Address> account;  // the expected address, if one is known
};

// Errors: not_found, bad_key, bad_hex, and those of read_secret().
Result<RecoveredSecret> recover_from_shares(const RecoveryRequest& request);

// Returns the secret as a key. The expected address selects the suite; without one, `suite` does. Errors: bad_key.
Result<KeyPair> recovered_key(const RecoveredSecret& recovered, Suite suite);

}  // namespace hanse::key_tools
