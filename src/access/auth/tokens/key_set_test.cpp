// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/key_set.hpp"

#include <gtest/gtest.h>

#include "access/auth/tokens/jwt.hpp"
#include "access/auth/tokens/test_signer.hpp"
#include "testing/saved_text.hpp"

namespace hanse::auth {
namespace {

// Wraps the output of an i2d function.
std::string pem_block_of(std::string_view label, auto encode, const auto* object) {
  unsigned char* der = nullptr;
  const auto size = static_cast<std::size_t>(encode(object, &der));
  const std::string text = to_base64(as_text({der, size}));
  OPENSSL_free(der);
  return fmt::format("-----BEGIN {0}-----\n{1}\n-----END {0}-----\n", label, text);
}

std::string certificate_of(const TestSigner& signer) {
  const OpensslHandle<X509, X509_free> certificate(X509_new());
  const OpensslKey key(EVP_PKEY_dup(const_cast<EVP_PKEY*>(signer.key())));
  X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0);
  X509_gmtime_adj(X509_getm_notAfter(certificate.get()), 0);
  CHECK(X509_set_pubkey(certificate.get(), key.get()) == 1);
  CHECK(X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0);
  return pem_block_of("CERTIFICATE", i2d_X509, certificate.get());
}

TEST(KeySet, ReadsAFileHoweverItWasSaved) {
  const TestSigner first("P-256", "a"), second("Ed25519", "b");
  for (const std::string& text : {"Our keys\n" + first.public_pem() + "\n" + second.public_pem(),
                                  jwk_set_of({first.jwk(), "\n" + second.jwk()})}) {
    const KeySet clean = KeySet::parse_file(text).value();
    ASSERT_EQ(clean.keys().size(), 2u);
    for (const Saved& saved : saved_by_all(text))
      EXPECT_TRUE(KeySet::parse_file(saved.bytes).value_or(KeySet()).includes(clean)) << saved.way;
  }
}

TEST(KeySet, ReadsConcatenatedFilesWithByteOrderMarks) {
  const std::string mark = "\xef\xbb\xbf";
  const auto keys =
      KeySet::parse_file(mark + TestSigner("P-256").public_pem() + mark + TestSigner("P-384").public_pem());
  EXPECT_EQ(keys.value().keys().size(), 2u);
}

TEST(KeySet, ReadsCertificatesAndPkcs1) {
  const TestSigner signer("RSA");
  const Jwt jwt = Jwt::parse(signer.sign("RS256", test_claims())).value();
  for (const std::string& text : {certificate_of(signer), pem_block_of("RSA PUBLIC KEY", i2d_PublicKey, signer.key())})
    EXPECT_EQ(verdict_of(jwt.verify_signature(KeySet::parse_file(text).value())), "accepted");
}

TEST(KeySet, NamesWhatIsWrongWithAFile) {
  const TestSigner rsa("RSA"), weak("RSA-1024"), curve("P-256");
  std::string many;
  for (std::size_t i = 0; i <= kKeysTriedMax; ++i) many += curve.public_pem();
  const std::vector<std::pair<std::string, std::string>> cases{
      {"", "no signing key"},
      {"{", "not valid JSON"},
      {"{}", "\"keys\""},
      {weak.public_pem(), "1024 bits"},
      {weak.jwk(), "1024 bits"},
      {rsa.jwk({{"e", R"("AQ")"}}), "exponent"},
      {rsa.jwk({{"n", R"("a b")"}}), "\"n\""},
      {rsa.jwk({{"alg", R"("ES256")"}}), "does not match"},
      {rsa.jwk({{"use", R"("enc")"}}), "no signing key"},
      {curve.jwk({{"d", R"("AQ")"}}), "private key"},
      {curve.jwk({{"y", R"("AQ")"}}), "invalid"},
      {curve.jwk({{"crv", R"("P-384")"}}), "invalid"},
      {R"({"kty":"oct","k":"c2VjcmV0"})", "shared secret"},
      {to_pem(curve.key(), ""), "private key"},
      {TestSigner("secp256k1").public_pem(), "not supported"},
      {curve.public_pem() + curve.public_pem().substr(0, 100), "block 2: it is damaged"},
      {many, "more than 16"},
      {std::string(kKeySetBytesMax + 1, ' '), "1 MiB"}};
  for (const auto& [text, reason] : cases) {
    const std::string verdict = verdict_of(KeySet::parse_file(text));
    EXPECT_TRUE(verdict.contains(reason)) << verdict << " should mention " << reason;
    EXPECT_EQ(ERR_peek_error(), 0u) << reason;
  }
}

TEST(KeySet, SkipsAProvidersUnusableKeys) {
  const TestSigner unusable("P-256", "bad");
  const auto keys = KeySet::parse_published(jwk_set_of(
      {unusable.jwk({{"use", R"("enc")"}}), unusable.jwk({{"key_ops", R"(["encrypt"])"}}),
       unusable.jwk({{"alg", R"("ECDH-ES")"}}), unusable.jwk({{"d", R"("AQ")"}}), TestSigner("RSA-1024", "bad").jwk(),
       R"({"kty":"oct","k":"AQ","kid":"bad"})", "5", TestSigner("P-256", "good").jwk({{"key_ops", R"(["verify"])"}})}));
  ASSERT_EQ(verdict_of(keys), "accepted");
  EXPECT_FALSE(keys->has_id("bad"));
  EXPECT_TRUE(keys->has_id("good"));
}

TEST(KeySet, NoticesAReplacedKeyWithTheSameId) {
  const KeySet before = KeySet::parse_file(TestSigner("P-256").jwk()).value();
  EXPECT_FALSE(KeySet::parse_file(TestSigner("P-256").jwk()).value().includes(before));
}

}  // namespace
}  // namespace hanse::auth
