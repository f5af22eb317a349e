// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <ctime>

#include "crypto/openssl_key.hpp"
#include "crypto/x509/x509_template.hpp"
#include "fabric/msp/msp.hpp"
#include "fabric/msp/signatures.hpp"

namespace hanse::fabric {
namespace {

TEST(Sm2Signatures, AreValidOnlyInAnSm3Msp) {
  const x509::Pkey ca_key(EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2")), key(EVP_PKEY_Q_keygen(nullptr, nullptr, "SM2"));
  const std::int64_t now_s = std::time(nullptr);
  const x509::CertificateTemplate of_ca{
      {{NID_commonName, "ca"}}, now_s, now_s + 60, {{NID_basic_constraints, "CA:TRUE"}}};
  const std::string ca = x509::create_certificate(of_ca, ca_key.get(), {nullptr, ca_key.get()}).value();
  const auto issuer = x509::read_certificates(ca).value();
  const x509::CertificateTemplate of_user{{{NID_commonName, "user"}}, now_s, now_s + 60, {}};
  const std::string user = x509::create_certificate(of_user, key.get(), {issuer.front().get(), ca_key.get()}).value();
  const std::string signature = Signer::from("A", user, to_pem(key.get(), "")).value().sign({"mess", "age"});

  SignatureCache cache;
  for (const std::string family : {"SM3", "SHA2"})
    for (const ValidationRules rules : {ValidationRules::legacy, ValidationRules::fabric}) {
      const FabricMspConfig config{.name = "A", .root_certs = {ca}, .crypto = CryptoConfig{family}};
      const Identity identity = Msp::from(config, {rules}).value().identify(user).value();
      EXPECT_TRUE(identity.is_valid());
      EXPECT_EQ(cache.verify({identity, {"message"}, signature}), family == "SM3");
      EXPECT_FALSE(cache.verify({identity, {"massage"}, signature}));
      EXPECT_FALSE(cache.verify({identity, {"message"}, signature + '\0'}));
      EXPECT_FALSE(cache.verify({identity, {"message"}, ""}));
    }
}

}  // namespace
}  // namespace hanse::fabric
