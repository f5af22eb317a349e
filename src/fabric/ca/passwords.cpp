// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/passwords.hpp"

#include <crypt.h>
#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <array>
#include <memory>

#include "base/check.hpp"

namespace hanse::fabric::ca {

std::string new_password_setting(unsigned cost) {
  std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting{};
  const char* const made = ::crypt_gensalt_rn("$2b$", cost, nullptr, 0, setting.data(), setting.size());
  CHECK(made != nullptr);
  return made;
}

std::string hash_password(const std::string& password, const std::string& setting) {
  if (!setting.starts_with("$2") || password.contains('\0')) return {};
  const auto state = std::make_unique<crypt_data>();
  const std::string significant = password.substr(0, kPasswordBytesMax);
  const char* const hash = ::crypt_rn(significant.c_str(), setting.c_str(), state.get(), sizeof(crypt_data));
  return hash != nullptr ? hash : "";
}

bool is_same_hash(std::string_view one, std::string_view other) {
  return !one.empty() && one.size() == other.size() && CRYPTO_memcmp(one.data(), other.data(), one.size()) == 0;
}

std::string random_letters(std::size_t count) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::string letters;
  while (letters.size() < count) {
    unsigned char byte = 0;
    CHECK(RAND_bytes(&byte, 1) == 1);
    if (const std::size_t index = byte % 64; index < kLetters.size()) letters += kLetters[index];
  }
  return letters;
}

}  // namespace hanse::fabric::ca
