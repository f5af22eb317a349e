// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/key_set.hpp"

#include <algorithm>

#include "access/auth/tokens/base64url.hpp"
#include "access/auth/tokens/json_document.hpp"
#include "access/auth/tokens/pem_keys.hpp"
#include "base/text_encoding.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kJwkCountMax = 1000;

std::optional<KeyType> find_jwk_type(JsonNode jwk) {
  const auto type = jwk["kty"].string();
  const auto curve = jwk["crv"].string();
  if (type == "RSA") return KeyType::rsa;
  if (type == "EC" && curve == "P-256") return KeyType::p256;
  if (type == "EC" && curve == "P-384") return KeyType::p384;
  if (type == "EC" && curve == "P-521") return KeyType::p521;
  if (type == "OKP" && curve == "Ed25519") return KeyType::ed25519;
  return std::nullopt;
}

bool is_for_signatures(JsonNode jwk) {
  if (jwk["use"].exists() && jwk["use"].string() != "sig") return false;
  if (jwk["alg"].exists() && !is_supported_algorithm(jwk["alg"].string().value_or(""))) return false;
  return !jwk["key_ops"].exists() || std::ranges::count(jwk["key_ops"].strings(), "verify") > 0;
}

Result<std::string> read_jwk_number(JsonNode jwk, std::string_view name) {
  std::string_view text = jwk[name].string().value_or("");
  while (text.ends_with('=')) text.remove_suffix(1);  // Some tools pad, although RFC 7515 forbids it.
  auto bytes = decode_base64url(text);
  if (!bytes || bytes->empty()) return fail(Code::bad_key, "\"{}\" is missing or is not base64url", name);
  return std::move(*bytes);
}

// Errors: not_supported (a key for another purpose or algorithm), bad_key.
Result<SigningKey> import_jwk(JsonNode jwk) {
  if (jwk["d"].exists()) return fail(Code::bad_key, "it is a private key; list only public keys");
  if (jwk["kty"].string() == "oct") return fail(Code::bad_key, "it is a shared secret; list only public keys");
  const auto type = find_jwk_type(jwk);
  if (!type || !is_for_signatures(jwk)) return fail(Code::not_supported, "its type or purpose is not supported");
  KeyParameters key{.type = *type,
                    .id = std::string(jwk["kid"].string().value_or("")),
                    .algorithm = std::string(jwk["alg"].string().value_or(""))};
  if (*type == KeyType::rsa) {
    key.modulus = TRY(read_jwk_number(jwk, "n"));
    key.exponent = TRY(read_jwk_number(jwk, "e"));
  } else {
    key.x = TRY(read_jwk_number(jwk, "x"));
    if (*type != KeyType::ed25519) key.y = TRY(read_jwk_number(jwk, "y"));
  }
  return SigningKey::create(std::move(key));
}

enum class KeyOrigin : std::uint8_t { file, provider };

Result<std::vector<SigningKey>> parse_jwks(std::string_view json, KeyOrigin origin) {
  const auto document = JsonDocument::parse(json);
  if (!document) return fail(Code::bad_key, "the key set {}", document.error().text);
  const JsonNode root = document->root();
  const bool is_single_key = origin == KeyOrigin::file && root["kty"].exists();
  if (!is_single_key && !root["keys"].is_array()) return fail(Code::bad_key, "the key set has no \"keys\" array");
  const std::vector<JsonNode> jwks = is_single_key ? std::vector{root} : root["keys"].elements();
  if (jwks.size() > kJwkCountMax) return fail(Code::bad_key, "the key set has more than {} keys", kJwkCountMax);
  std::vector<SigningKey> keys;
  for (std::size_t i = 0; i < jwks.size(); ++i) {
    auto key = import_jwk(jwks[i]);
    if (key) keys.push_back(std::move(*key));
    else if (origin == KeyOrigin::file && key.error().code != Code::not_supported)
      return fail(Code::bad_key, "key {}: {}", i + 1, key.error().text);
  }
  return keys;
}

Result<std::string> decode_key_text(std::string_view saved) {
  if (saved.size() > kKeySetBytesMax) return fail(Code::bad_key, "the key set is larger than 1 MiB");
  auto text = decode_text(saved, "the key set");
  if (!text) return fail(Code::bad_key, "{}", text.error().text);
  return text;
}

}  // namespace

KeySet::KeySet(std::vector<SigningKey> keys) : keys_(std::make_shared<std::vector<SigningKey>>(std::move(keys))) {}

Result<KeySet> KeySet::parse_file(std::string_view saved) {
  const std::string text = TRY(decode_key_text(saved));
  auto keys = TRY(trimmed(text).starts_with('{') ? parse_jwks(text, KeyOrigin::file) : parse_pem_keys(text));
  if (keys.empty()) {
    return fail(Code::bad_key,
                "no signing key was found; expected a JWK Set or PEM with RSA, P-256, P-384, P-521 or Ed25519 keys");
  }
  const auto unnamed = std::ranges::count_if(keys, [](const SigningKey& key) { return key.parameters().id.empty(); });
  if (static_cast<std::size_t>(unnamed) > kKeysTriedMax)
    return fail(Code::bad_key, "more than {} keys have no ID; use a JWK Set with a kid for each key", kKeysTriedMax);
  return KeySet(std::move(keys));
}

Result<KeySet> KeySet::parse_published(std::string_view json) {
  const std::string text = TRY(decode_key_text(json));
  auto keys = TRY(parse_jwks(text, KeyOrigin::provider));
  return KeySet(std::move(keys));
}

std::span<const SigningKey> KeySet::keys() const {
  if (!keys_) return {};
  return *keys_;
}

bool KeySet::has_id(std::string_view id) const {
  return !id.empty() && std::ranges::any_of(keys(), [&](const SigningKey& key) { return key.parameters().id == id; });
}

bool KeySet::includes(const KeySet& other) const {
  return std::ranges::all_of(other.keys(), [&](const SigningKey& key) {
    return std::ranges::count(keys(), key.parameters(), &SigningKey::parameters) > 0;
  });
}

}  // namespace hanse::auth
