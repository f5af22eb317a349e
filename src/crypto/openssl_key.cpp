// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/openssl_key.hpp"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>

#include "base/check.hpp"

namespace hanse {
namespace {

using SecretNumber = OpensslHandle<BIGNUM, BN_clear_free>;
constexpr int kSaltBytes = 16;

// The file says the public key too (and where it does not, OpenSSL computes it): one changed bit makes them differ.
bool holds_public_key(const EVP_PKEY* pkey, const PublicKey& expected) {
  std::uint8_t point[65];
  std::size_t size = 0;
  const bool got = EVP_PKEY_get_octet_string_param(pkey, OSSL_PKEY_PARAM_PUB_KEY, point, sizeof point, &size) == 1;
  if (!got) ERR_clear_error();
  if (got && size == 33)
    return std::memcmp(point + 1, expected.bytes.data(), 32) == 0 && (point[0] & 1) == (expected.bytes[63] & 1);
  return got && size == 65 && std::memcmp(point + 1, expected.bytes.data(), PublicKey::kSize) == 0;
}

// The rounds of PBKDF2 (PKCS#5 v2) or of a PKCS#12 cipher; none for what is neither.
std::optional<std::int64_t> rounds_of(const X509_ALGOR* cipher) {
  std::int64_t rounds = -1;
  if (OBJ_obj2nid(cipher->algorithm) == NID_pbes2) {
    const OpensslHandle<PBE2PARAM, PBE2PARAM_free> scheme(
        static_cast<PBE2PARAM*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBE2PARAM), cipher->parameter)));
    if (!scheme || OBJ_obj2nid(scheme->keyfunc->algorithm) != NID_id_pbkdf2) return {};
    const OpensslHandle<PBKDF2PARAM, PBKDF2PARAM_free> derivation(
        static_cast<PBKDF2PARAM*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBKDF2PARAM), scheme->keyfunc->parameter)));
    if (!derivation || ASN1_INTEGER_get_int64(&rounds, derivation->iter) != 1) return {};
    return rounds;
  }
  const OpensslHandle<PBEPARAM, PBEPARAM_free> derivation(
      static_cast<PBEPARAM*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBEPARAM), cipher->parameter)));
  if (!derivation || ASN1_INTEGER_get_int64(&rounds, derivation->iter) != 1) return {};
  return rounds;
}

Result<OpensslKey> decrypt(const X509_SIG* encrypted, std::string_view password) {
  const X509_ALGOR* cipher = nullptr;
  X509_SIG_get0(encrypted, &cipher, nullptr);
  const auto rounds = rounds_of(cipher);
  ERR_clear_error();
  if (!rounds) return fail(Code::bad_key, "unsupported key encryption; expected PBKDF2 or a PKCS#12 cipher");
  if (*rounds < 1 || *rounds > kPasswordRoundsMax)
    return fail(Code::bad_key, "the key derivation uses {} rounds; only 1 to {} are supported", *rounds,
                kPasswordRoundsMax);
  const OpensslHandle<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> plain(
      PKCS8_decrypt(encrypted, password.data(), static_cast<int>(password.size())));
  if (!plain) {
    ERR_clear_error();
    return fail(Code::bad_key, "the password is wrong, or the file is damaged");
  }
  return OpensslKey(EVP_PKCS82PKEY(plain.get()));
}

// What OpenSSL reads as PEM by itself has one cheap round of hashing before its cipher. Without a password OpenSSL
// would ask for it at the terminal.
int give_password(char* to, int size, int, void* password) {
  const auto& text = *static_cast<const std::string_view*>(password);
  if (text.empty() || text.size() > static_cast<std::size_t>(size)) return -1;
  std::memcpy(to, text.data(), text.size());
  return static_cast<int>(text.size());
}

using Bio = OpensslHandle<BIO, BIO_free_all>;
Bio reader(std::string_view pem) { return Bio(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))); }

}  // namespace

OpensslKey to_openssl(const KeyPair& key) {
  CHECK(!key.device);
  const SecretNumber secret(BN_bin2bn(key.secret.bytes.data(), SecretKey::kSize, nullptr));
  std::uint8_t point[65] = {0x04};
  std::memcpy(point + 1, key.public_key.bytes.data(), PublicKey::kSize);

  const OpensslHandle<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> builder(OSSL_PARAM_BLD_new());
  CHECK(OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME,
                                        key.suite == Suite::standard ? "secp256k1" : "SM2", 0) == 1);
  CHECK(OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point, sizeof point) == 1);
  CHECK(OSSL_PARAM_BLD_push_BN_pad(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, secret.get(), SecretKey::kSize) == 1);
  const OpensslHandle<OSSL_PARAM, OSSL_PARAM_free> params(OSSL_PARAM_BLD_to_param(builder.get()));

  const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(
      EVP_PKEY_CTX_new_from_name(nullptr, key.suite == Suite::standard ? "EC" : "SM2", nullptr));
  EVP_PKEY* made = nullptr;
  CHECK(EVP_PKEY_fromdata_init(context.get()) == 1);
  CHECK(EVP_PKEY_fromdata(context.get(), &made, EVP_PKEY_KEYPAIR, params.get()) == 1);
  return OpensslKey(made);
}

Result<KeyPair> from_openssl(const EVP_PKEY* pkey) {
  if (!pkey) return fail(Code::bad_key, "no private key found: {}", take_openssl_reason());
  char curve[64]{};
  if (EVP_PKEY_get_utf8_string_param(pkey, OSSL_PKEY_PARAM_GROUP_NAME, curve, sizeof curve, nullptr) != 1) {
    ERR_clear_error();
    return fail(Code::bad_key, "the key is not on a named curve; expected secp256k1 or SM2");
  }
  const std::string_view name = curve;
  if (name != "secp256k1" && name != "SM2")
    return fail(Code::bad_key, "the key uses unsupported curve {}; expected secp256k1 or SM2", name);

  BIGNUM* read = nullptr;
  SecretKey secret;
  const bool got = EVP_PKEY_get_bn_param(pkey, OSSL_PKEY_PARAM_PRIV_KEY, &read) == 1;
  const SecretNumber number(read);
  if (!got || BN_bn2binpad(number.get(), secret.bytes.data(), SecretKey::kSize) < 0)
    return fail(Code::bad_key, "cannot read the private key: {}", take_openssl_reason());
  auto key = KeyPair::from_secret(name == "SM2" ? Suite::sm : Suite::standard, secret);
  if (key && !holds_public_key(pkey, key->public_key))
    return fail(Code::bad_key, "the file is damaged: its public key does not match its private key");
  return key;
}

Result<KeyPair> decrypt_key(const X509_SIG* encrypted, std::string_view password) {
  const auto key = TRY(decrypt(encrypted, password));
  return from_openssl(key.get());
}

Result<OpensslKey> read_openssl_key(std::string_view pem, std::string_view password) {
  if (pem.size() > kPemSizeMax) return fail(Code::bad_key, "the key is too large ({} bytes)", pem.size());
  if (pem.find("ENCRYPTED") != pem.npos && password.empty())
    return fail(Code::bad_key, "the key is encrypted, but no password was given");
  if (pem.find("BEGIN ENCRYPTED PRIVATE KEY") == pem.npos)
    return OpensslKey(PEM_read_bio_PrivateKey(reader(pem).get(), nullptr, give_password, &password));
  const OpensslHandle<X509_SIG, X509_SIG_free> encrypted(
      PEM_read_bio_PKCS8(reader(pem).get(), nullptr, nullptr, nullptr));
  if (!encrypted) return fail(Code::bad_key, "invalid encrypted PEM private key (PKCS#8): {}", take_openssl_reason());
  return decrypt(encrypted.get(), password);
}

std::string to_pem(const EVP_PKEY* key, std::string_view password) {
  const Bio out(BIO_new(BIO_s_secmem()));
  if (password.empty()) {
    CHECK(PEM_write_bio_PKCS8PrivateKey(out.get(), key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  } else {
    const OpensslHandle<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> plain(EVP_PKEY2PKCS8(key));
    const OpensslHandle<X509_SIG, X509_SIG_free> encrypted(PKCS8_encrypt(-1, EVP_aes_256_cbc(), password.data(),
                                                                         static_cast<int>(password.size()), nullptr,
                                                                         kSaltBytes, kPasswordRounds, plain.get()));
    CHECK(encrypted && PEM_write_bio_PKCS8(out.get(), encrypted.get()) == 1);
  }
  char* text = nullptr;
  const long size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

}  // namespace hanse
