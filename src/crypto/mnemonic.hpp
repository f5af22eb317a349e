// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum accounts of a mnemonic, as wallets derive them: BIP-39 without a passphrase, BIP-32, and the path
// m/44'/60'/0'/0/i of BIP-44.
#pragma once

#include <string_view>
#include <vector>

#include "crypto/suite.hpp"

namespace hanse {

// Derives the first `count` accounts, ignoring letter case and extra whitespace. For 12, 15, 18, 21 or 24 words of
// ASCII letters, the BIP-39 word list and checksum are not checked. Errors: those of bip39::seed_of() for any other
// text.
Result<std::vector<KeyPair>> keys_of_mnemonic(std::string_view words, std::size_t count, Suite suite = Suite::standard);

}  // namespace hanse
