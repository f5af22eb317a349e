// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/mnemonic.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <cctype>

#include "base/check.hpp"
#include "crypto/bip32.hpp"
#include "crypto/bip39.hpp"

namespace hanse {
namespace {

constexpr int kRounds = 2048;  // BIP-39

// Returns the words in lower case with single spaces, as wallets hash them, or an empty string if invalid.
std::string normalized(std::string_view words) {
  std::string text;
  std::size_t count = 0;
  bool in_word = false;
  for (const char c : words) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isspace(byte)) {
      in_word = false;
      continue;
    }
    if (byte > 0x7f || !std::isalpha(byte)) return "";
    if (!in_word && count++ > 0) text += ' ';
    in_word = true;
    text += static_cast<char>(std::tolower(byte));
  }
  return count >= 12 && count <= 24 && count % 3 == 0 ? text : "";
}

// `hanse dev --mnemonic` accepts any English words, so the word list and the checksum are not enforced.
Result<Bytes> unchecked_seed(std::string_view words) {
  if (std::ranges::any_of(words, [](unsigned char byte) { return byte > 0x7f; })) return bip39::seed_of(words, "");
  const std::string text = normalized(words);
  if (text.empty()) return fail(Code::bad_key, "a mnemonic must have 12, 15, 18, 21 or 24 words");
  constexpr std::string_view kSalt = "mnemonic";
  Bytes seed(64);
  CHECK(PKCS5_PBKDF2_HMAC(text.data(), static_cast<int>(text.size()),
                          reinterpret_cast<const unsigned char*>(kSalt.data()), static_cast<int>(kSalt.size()), kRounds,
                          EVP_sha512(), static_cast<int>(seed.size()), seed.data()) == 1);
  return seed;
}

}  // namespace

Result<std::vector<KeyPair>> keys_of_mnemonic(std::string_view words, std::size_t count, Suite suite) {
  const Bytes seed = TRY(unchecked_seed(words));
  std::vector<KeyPair> keys;
  keys.reserve(count);
  for (std::uint32_t i = 0; i < count; ++i) keys.push_back(TRY(bip32::derive_key(suite, seed, bip32::account_path(i))));
  return keys;
}

}  // namespace hanse
