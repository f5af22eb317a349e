// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/bip32.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <charconv>
#include <ranges>

#include "base/check.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "base/uint256.hpp"

namespace hanse::bip32 {
namespace {

struct ExtendedKey {
  U256 secret;
  Hash chain_code;
};

U256 curve_order(Suite suite) {
  return *U256::from_quantity(suite == Suite::sm
                                  ? "0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123"
                                  : "0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");
}

ExtendedKey hmac_halves(BytesView key, BytesView message) {
  FixedBytes<64> out;
  CHECK(HMAC(EVP_sha512(), key.data(), static_cast<int>(key.size()), message.data(), message.size(), out.bytes.data(),
             nullptr) != nullptr);
  return {U256::from_be(BytesView(out).first(32)), Hash::of(BytesView(out).subspan(32))};
}

Result<KeyPair> key_pair_of(Suite suite, const ExtendedKey& key) {
  return KeyPair::from_secret(suite, SecretKey::of(key.secret.to_be()));
}

Result<ExtendedKey> derive_child(Suite suite, const ExtendedKey& parent, std::uint32_t index) {
  Bytes message;
  if (index >= kHardened) {
    message.push_back(0);
    append(message, parent.secret.to_be());
  } else {
    const PublicKey point = TRY(key_pair_of(suite, parent)).public_key;
    message.push_back(static_cast<std::uint8_t>(2 + (point.bytes[63] & 1)));
    append(message, BytesView(point).first(32));
  }
  append_be(message, index);
  ExtendedKey child = hmac_halves(parent.chain_code, message);
  // Each summand is reduced first, so that one subtraction reduces the sum.
  const U256 order = curve_order(suite);
  if (child.secret >= order) CHECK(subtract_from(child.secret, order));
  const bool fits = add_to(child.secret, parent.secret);
  if (!fits || child.secret >= order) static_cast<void>(subtract_from(child.secret, order));
  return child;
}

}  // namespace

Result<Path> parse_path(std::string_view text) {
  constexpr std::size_t kDepthMax = 255;
  const std::string lower = in_lower_case(trimmed(text));
  if (lower == "m") return Path();
  if (!lower.starts_with("m/"))
    return fail(Code::bad_key, "invalid derivation path \"{:.100}\": expected a path such as m/44'/60'/0'/0/0",
                printable(text));
  Path path;
  for (const auto part : std::views::split(std::string_view(lower).substr(2), '/')) {
    std::string_view digits(part.begin(), part.end());
    const bool is_hardened = digits.ends_with('\'') || digits.ends_with('h');
    if (is_hardened) digits.remove_suffix(1);
    std::uint32_t index = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
    if (error != std::errc() || end != digits.data() + digits.size() || index >= kHardened)
      return fail(Code::bad_key, "invalid derivation path: \"{:.100}\" is not an index from 0 to {}", printable(digits),
                  kHardened - 1);
    if (path.size() == kDepthMax) return fail(Code::bad_key, "a derivation path can have at most {} levels", kDepthMax);
    path.push_back(is_hardened ? index | kHardened : index);
  }
  if (path.empty()) return fail(Code::bad_key, "invalid derivation path: an index must follow m/");
  return path;
}

std::string format_path(const Path& path) {
  std::string text = "m";
  for (const std::uint32_t index : path)
    text += fmt::format("/{}{}", index & ~kHardened, index >= kHardened ? "'" : "");
  return text;
}

Path account_path(std::uint32_t index) { return {44 | kHardened, 60 | kHardened, 0 | kHardened, 0, index}; }

Result<KeyPair> derive_key(Suite suite, BytesView seed, const Path& path) {
  if (seed.size() < 16 || seed.size() > 64)
    return fail(Code::bad_key, "a seed must be 16 to 64 bytes long, but this one has {}", seed.size());
  ExtendedKey key = hmac_halves(as_bytes("Bitcoin seed"), seed);
  for (const std::uint32_t index : path) key = TRY(derive_child(suite, key, index));
  return key_pair_of(suite, key);
}

}  // namespace hanse::bip32
