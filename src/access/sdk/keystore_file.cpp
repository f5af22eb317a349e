// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/keystore_file.hpp"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <simdjson.h>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "codec/json_document.hpp"
#include "codec/json_writer.hpp"
#include "crypto/keccak.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::sdk {
namespace {

using DerivedKey = FixedBytes<32>;  // half for the cipher, half for the check
using Iv = FixedBytes<16>;
using simdjson::SUCCESS;

constexpr std::uint64_t kScryptCost = 1 << 17, kScryptBlock = 8, kScryptMemoryMax = 512u << 20;
constexpr std::uint64_t kScryptLanesMax = 16, kRoundsMax = 2'000'000;

struct Derivation {
  std::string_view name;  // scrypt or pbkdf2
  Bytes salt{};
  std::uint64_t cost = 0, block = 0, lanes = 0;  // scrypt: N, r, p
  std::uint64_t rounds = 0;                      // pbkdf2, with HMAC-SHA-256
};

Result<DerivedKey> derive(const Derivation& how, std::string_view password) {
  DerivedKey key;
  int done = 0;
  if (how.name == "scrypt" && how.lanes <= kScryptLanesMax) {
    done = EVP_PBE_scrypt(password.data(), password.size(), how.salt.data(), how.salt.size(), how.cost, how.block,
                          how.lanes, kScryptMemoryMax, key.bytes.data(), key.bytes.size());
  } else if (how.name == "pbkdf2" && how.rounds > 0 && how.rounds <= kRoundsMax) {
    done = PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), how.salt.data(),
                             static_cast<int>(how.salt.size()), static_cast<int>(how.rounds), EVP_sha256(),
                             static_cast<int>(key.bytes.size()), key.bytes.data());
  }
  if (done == 1) return key;
  ERR_clear_error();
  return fail(Code::bad_key, "the keystore's key derivation is too expensive, or is neither scrypt nor pbkdf2");
}

// AES-128 in counter mode: the same in both directions.
SecretKey cipher(const DerivedKey& key, const Iv& iv, BytesView input) {
  CHECK(input.size() == SecretKey::kSize);
  const OpensslHandle<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> context(EVP_CIPHER_CTX_new());
  SecretKey out;
  int size = 0;
  CHECK(EVP_EncryptInit_ex(context.get(), EVP_aes_128_ctr(), nullptr, key.bytes.data(), iv.bytes.data()) == 1);
  CHECK(EVP_EncryptUpdate(context.get(), out.bytes.data(), &size, input.data(), static_cast<int>(input.size())) == 1);
  return out;
}

Hash check_of(const DerivedKey& key, BytesView ciphertext) {
  Bytes covered(key.bytes.begin() + 16, key.bytes.end());
  append(covered, ciphertext);
  return keccak256(covered);
}

Bytes random_bytes(std::size_t size) {
  Bytes bytes(size);
  CHECK(RAND_bytes(bytes.data(), static_cast<int>(size)) == 1);
  return bytes;
}

// Eight, four, four, four and twelve digits, of a random UUID.
std::string random_uuid() {
  Bytes bytes = random_bytes(16);
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  std::string text = to_hex(bytes);
  for (const std::size_t at : {20, 16, 12, 8}) text.insert(at, 1, '-');
  return text;
}

Result<Bytes> hex_of(const simdjson::dom::element& crypto, std::string_view pointer) {
  std::string_view text;
  if (crypto.at_pointer(pointer).get(text) != SUCCESS)
    return fail(Code::bad_key, "the keystore has no crypto{} field", pointer);
  auto bytes = from_hex(text);
  if (!bytes) return fail(Code::bad_key, "invalid keystore field crypto{}: {}", pointer, bytes.error().text);
  return bytes;
}

// What is absent or of another kind leaves `to` as it is.
void read(const simdjson::dom::element& crypto, std::string_view pointer, auto& to) {
  if (crypto.at_pointer(pointer).get(to) != SUCCESS) return;
}

Result<Derivation> derivation_of(const simdjson::dom::element& crypto) {
  auto salt = TRY(hex_of(crypto, "/kdfparams/salt"));
  Derivation how{.name = {}, .salt = std::move(salt)};
  std::string_view hash = "hmac-sha256";
  std::uint64_t size = 0;
  read(crypto, "/kdf", how.name);
  read(crypto, "/kdfparams/prf", hash);
  read(crypto, "/kdfparams/dklen", size);
  read(crypto, "/kdfparams/n", how.cost);
  read(crypto, "/kdfparams/r", how.block);
  read(crypto, "/kdfparams/p", how.lanes);
  read(crypto, "/kdfparams/c", how.rounds);
  if (size != DerivedKey::kSize || hash != "hmac-sha256")
    return fail(Code::bad_key,
                "unsupported keystore key derivation: {} bytes with {}; expected 32 bytes with hmac-sha256", size,
                hash);
  return how;
}

}  // namespace

std::string to_keystore(const KeyPair& key, std::string_view password) {
  CHECK(!key.device);
  const Derivation how{
      .name = "scrypt", .salt = random_bytes(32), .cost = kScryptCost, .block = kScryptBlock, .lanes = 1};
  const auto derived = derive(how, password);
  CHECK(derived.has_value());
  const Iv iv = Iv::of(random_bytes(Iv::kSize));
  const SecretKey ciphertext = cipher(*derived, iv, key.secret);
  JsonWriter json;
  json.begin_object().key("version").number(std::uint64_t{3}).key("id").text(random_uuid());
  json.key("address").bare_hex(address_of(key.suite, key.public_key)).key("crypto").begin_object();
  json.key("cipher").text("aes-128-ctr").key("cipherparams").begin_object().key("iv").bare_hex(iv).end_object();
  json.key("ciphertext").bare_hex(ciphertext).key("kdf").text(how.name).key("kdfparams").begin_object();
  json.key("dklen").number(std::uint64_t{DerivedKey::kSize}).key("n").number(how.cost).key("r").number(how.block);
  json.key("p").number(how.lanes).key("salt").bare_hex(how.salt).end_object();
  return json.key("mac").bare_hex(check_of(*derived, ciphertext)).end_object().end_object().take();
}

Result<KeyPair> key_from_keystore(std::string_view json, std::string_view password, Suite suite) {
  simdjson::dom::parser parser;
  simdjson::dom::element root, crypto;
  std::uint64_t version = 0;
  std::string_view name;
  if (const auto error = parse_document(parser, json).get(root); error != SUCCESS)
    return fail(Code::bad_key, "the keystore is not valid JSON: {}", simdjson::error_message(error));
  if (root["version"].get(version) != SUCCESS || version != 3 ||
      (root["crypto"].get(crypto) != SUCCESS && root["Crypto"].get(crypto) != SUCCESS) ||
      crypto["cipher"].get(name) != SUCCESS || name != "aes-128-ctr")
    return fail(Code::bad_key, "unsupported keystore: expected version 3 with aes-128-ctr");
  const auto how = TRY(derivation_of(crypto));
  const Bytes ciphertext = TRY(hex_of(crypto, "/ciphertext"));
  const Bytes iv = TRY(hex_of(crypto, "/cipherparams/iv"));
  const Bytes check = TRY(hex_of(crypto, "/mac"));
  if (ciphertext.size() != SecretKey::kSize || iv.size() != Iv::kSize)
    return fail(Code::bad_key, "the keystore has a {}-byte key and a {}-byte IV; expected 32 and 16 bytes",
                ciphertext.size(), iv.size());
  const auto derived = TRY(derive(how, password));
  if (!equal(check_of(derived, ciphertext), check))
    return fail(Code::bad_key, "the password is wrong, or the file is damaged");
  return KeyPair::from_secret(suite, cipher(derived, Iv::of(iv), ciphertext));
}

}  // namespace hanse::sdk
