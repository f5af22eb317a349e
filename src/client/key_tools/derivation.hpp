// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates mnemonics, and derives accounts from them.
#pragma once

#include "client/key_tools/secret_input.hpp"
#include "crypto/suite.hpp"

namespace hanse::key_tools {

Bytes secret_random_bytes(std::size_t size);

// `word_count` is 12, 15, 18, 21 or 24. Errors: bad_key.
Result<std::string> generate_mnemonic(std::size_t word_count, const std::string& language);

struct DerivationRequest {
  std::string file;  // a mnemonic or a seed in hex, as read_secret() accepts it
  PassphraseSource passphrase;
  Suite suite = Suite::standard;
  std::string path;  // If empty, the Ethereum path with `index` is used.
  std::uint32_t index = 0;
  std::uint32_t count = 1;  // Further accounts follow at the next indices of the path's last level.
};

struct DerivedKey {
  std::string path;
  KeyPair key;
};

// Errors: bad_key, bad_config, and those of read_secret().
Result<std::vector<DerivedKey>> derive_accounts(const DerivationRequest& request);

}  // namespace hanse::key_tools
