// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/derivation.hpp"

#include <openssl/rand.h>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/bip32.hpp"
#include "crypto/bip39.hpp"

namespace hanse::key_tools {
namespace {

Result<Bytes> parse_seed(const std::string& text, const std::string& passphrase) {
  auto seed = from_hex(trimmed(text));
  if (!seed || seed->empty()) return bip39::seed_of(text, passphrase);
  if (!passphrase.empty()) return fail(Code::bad_config, "this is a seed, but a passphrase applies only to a mnemonic");
  return seed;
}

}  // namespace

Bytes secret_random_bytes(std::size_t size) {
  Bytes bytes(size);
  CHECK(RAND_priv_bytes(bytes.data(), static_cast<int>(size)) == 1);
  return bytes;
}

Result<std::string> generate_mnemonic(std::size_t word_count, const std::string& language) {
  return bip39::encode(secret_random_bytes(word_count * 4 / 3), language);
}

Result<std::vector<DerivedKey>> derive_accounts(const DerivationRequest& request) {
  bip32::Path path = request.path.empty() ? bip32::account_path(request.index) : TRY(bip32::parse_path(request.path));
  if (request.count > (path.empty() ? 1 : bip32::kHardened - path.back() % bip32::kHardened))
    return fail(Code::bad_config, "cannot derive {} consecutive accounts from {}", request.count,
                bip32::format_path(path));
  const SecretInput input = TRY(read_secret(request.file, "Mnemonic"));
  const auto seed = parse_seed(input.content, TRY(read_passphrase(request.passphrase, false)));
  if (!seed) return fail(seed.error(), "{}: {}", input.origin, seed.error().text);
  std::vector<DerivedKey> keys;
  while (keys.size() < request.count) {
    if (!keys.empty()) ++path.back();
    const KeyPair key = TRY(bip32::derive_key(request.suite, *seed, path));
    keys.push_back({bip32::format_path(path), key});
  }
  return keys;
}

}  // namespace hanse::key_tools
