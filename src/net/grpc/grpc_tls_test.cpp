// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>
#include <openssl/pem.h>

#include "crypto/x509/x509.hpp"
#include "crypto/x509/x509_text.hpp"
#include "net/grpc/grpc.hpp"
#include "net/tls/test_engines.hpp"

namespace hanse::net {
namespace {

const x509::Validity kOneDay = x509::Validity::days(1);

// Creates a CA whose certificate is signed by a root CA.
x509::Identity create_intermediate_ca(const std::string& name) {
  const x509::Identity root = x509::create_authority("root", kOneDay).value();
  x509::Identity intermediate = x509::create_authority(name, kOneDay).value();
  const auto root_certificates = x509::read_certificates(root.certificate).value();
  const auto certificates = x509::read_certificates(intermediate.certificate).value();
  X509* const certificate = certificates.front().get();
  EXPECT_EQ(X509_set_issuer_name(certificate, X509_get_subject_name(root_certificates.front().get())), 1);
  EXPECT_GT(X509_sign(certificate, x509::read_keys(root.key).value().front().get(), EVP_sha256()), 0);
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  EXPECT_EQ(PEM_write_bio_X509(pem.get(), certificate), 1);
  intermediate.certificate = x509::text_of(pem);
  return intermediate;
}

// Returns the client's result of a handshake with a server whose certificate comes from `issuer`.
Result<bool> handshake_trusting(const x509::Identity& trusted, const x509::Identity& issuer) {
  const x509::Identity server = x509::issue(issuer, "peer0", x509::Usage::node, kOneDay).value();
  const x509::Identity client = x509::issue(issuer, "peer1", x509::Usage::node, kOneDay).value();
  const auto client_tls = grpc_client_tls({"ca.crt", trusted.certificate}, "", {"client.crt", client.certificate},
                                          {"client.key", client.key});
  const auto server_tls = grpc_server_tls({"server.crt", server.certificate}, {"server.key", server.key});
  return Pair(client_tls.value(), server_tls.value()).handshake().first;
}

TEST(GrpcClientTls, TrustsAnIntermediateCaWithoutItsRoot) {
  const x509::Identity intermediate = create_intermediate_ca("intermediate");
  EXPECT_EQ(handshake_trusting(intermediate, intermediate), true);
}

TEST(GrpcClientTls, RejectsAServerOfAnotherIntermediateCa) {
  const auto result = handshake_trusting(create_intermediate_ca("trusted"), create_intermediate_ca("other"));
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Code::bad_certificate);
}

}  // namespace
}  // namespace hanse::net
