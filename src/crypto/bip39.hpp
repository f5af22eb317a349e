// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// BIP-39 mnemonics in all ten languages of the standard.
#pragma once

#include <string>
#include <vector>

#include "base/bytes.hpp"
#include "base/result.hpp"

namespace hanse::bip39 {

// Returns the names that encode() accepts. English is the first.
const std::vector<std::string>& languages();

// Returns the words for 16, 20, 24, 28 or 32 bytes of entropy, separated by spaces. Errors: bad_key.
Result<std::string> encode(BytesView entropy, std::string_view language);

// Splits text into lower-case words in NFKD form. Punctuation and numbers are separators. If every word is
// numbered, the numbers determine the order.
std::vector<std::string> split_words(std::string_view text);

// Detects the language, checks the words and the checksum, and returns the 64-byte seed.
// Errors: bad_key, which names the first unknown word.
Result<Bytes> seed_of(std::string_view mnemonic, std::string_view passphrase);

}  // namespace hanse::bip39
