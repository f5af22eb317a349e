// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/votes.hpp"

#include <gtest/gtest.h>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Takes ownership of the key.
x509::Identity self_signed(EVP_PKEY* generated) {
  const x509::Pkey key(generated);
  const x509::X509Handle certificate(X509_new());
  X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0);
  X509_gmtime_adj(X509_getm_notAfter(certificate.get()), 60);
  X509_set_pubkey(certificate.get(), key.get());
  X509_sign(certificate.get(), key.get(), nullptr);
  const x509::Bio certificate_pem(BIO_new(BIO_s_mem())), key_pem(BIO_new(BIO_s_mem()));
  PEM_write_bio_X509(certificate_pem.get(), certificate.get());
  PEM_write_bio_PrivateKey(key_pem.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  x509::Identity identity;
  identity.certificate = x509::text_of(certificate_pem);
  identity.key = x509::text_of(key_pem);
  return identity;
}

TEST(ConsenterVotes, AreValidOnlyForTheirSignerAndDigestWithEachKeyType) {
  const x509::Identity identities[] = {self_signed(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{2048})),
                                       self_signed(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")),
                                       self_signed(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-384")),
                                       self_signed(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"))};
  EXPECT_FALSE(Signer::from("Org1MSP", identities[0].certificate, identities[0].key)) << "RSA is for TLS only";
  SignatureCache cache;
  const Hash digest = sha256_of({"vote"});
  for (const x509::Identity& signer : identities) {
    const Bytes signature = sign_vote(Signer::from_tls(signer.certificate, signer.key).value(), digest).value();
    for (const x509::Identity& claimed : identities) {
      const NodeId id = read_identity("", claimed.certificate).value().key_id;
      EXPECT_EQ(cache.verify(vote_check(id, 0, digest, signature)), &claimed == &signer);
      EXPECT_FALSE(cache.verify(vote_check(id, 0, sha256_of({"another vote"}), signature)));
    }
  }
}

TEST(ConsenterVotes, CommitOnlyTheSignedBlockWithP256AndSm2) {
  SignatureCache cache;
  const Hash digest = sha256_of({"commit"});
  const BlockSeal seal{.number = 1, .data_hash = sha256_of({"block"})};
  for (EVP_PKEY* key :
       {EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2")}) {
    const x509::Identity pem = self_signed(key);
    const Signer signer = Signer::from("OrdererMSP", pem.certificate, pem.key).value();
    const NodeId id = signer.identity().key_id;
    const Bytes commit = sign_commit(signer, 1, digest, seal).value();
    EXPECT_TRUE(cache.verify(vote_check(id, 1, digest, commit)));
    EXPECT_FALSE(cache.verify(vote_check(id, 2, digest, commit))) << "another consenter ID";
    EXPECT_FALSE(cache.verify(vote_check(id, 1, sha256_of({"another commit"}), commit)));
    for (std::size_t i = 0; i < commit.size(); ++i) {
      Bytes changed = commit;
      changed[i] ^= 1;
      EXPECT_FALSE(cache.verify(vote_check(id, 1, digest, changed))) << i;
    }
  }
}

}  // namespace
}  // namespace hanse::fabric
