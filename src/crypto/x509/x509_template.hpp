// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates and signs certificates, requests and revocation lists, with a key in memory or in a device. All issuing code
// is built on these functions. ECDSA signatures get a low s, which Fabric requires. Errors: bad_certificate, and those
// of the device.
#pragma once

#include <functional>
#include <span>

#include "crypto/x509/x509_text.hpp"

namespace hanse::x509 {

// Signs a SHA-256 digest with a P-256 key, and returns r ‖ s.
using DigestSigner = std::function<Result<FixedBytes<64>>(const Hash& digest)>;

// A view of a signer. Without `certificate`, what it signs is self-signed.
struct SigningKey {
  X509* certificate = nullptr;
  EVP_PKEY* key = nullptr;               // Only the public key if `device` is set.
  const DigestSigner* device = nullptr;  // Its signatures are verified before they are used.
};

struct NameAttribute {
  int id = 0;  // such as NID_commonName
  std::string value;
  bool is_printable = false;    // Encodes the value as a PrintableString instead of a UTF8String.
  bool joins_previous = false;  // Adds the value to the previous attribute's set, as in OU=a+OU=b.
};

struct Extension {
  int id = 0;
  std::string value;  // in the syntax of x509v3_config, so it must not contain text from a client
};

struct AlternativeName {
  int kind = 0;  // GEN_DNS, GEN_IPADD, GEN_EMAIL or GEN_URI
  std::string value;
};

// A non-critical extension that OpenSSL does not know.
struct RawExtension {
  std::string oid, value;
};

struct CertificateTemplate {
  std::vector<NameAttribute> subject;
  std::int64_t valid_from_s = 0, valid_until_s = 0;  // seconds since 1970-01-01 UTC
  std::vector<Extension> extensions;
  std::vector<AlternativeName> alternative_names = {};
  std::vector<RawExtension> raw_extensions = {};
};

// Returns the PEM certificate for `key`, with a random serial number.
Result<std::string> create_certificate(const CertificateTemplate& fields, EVP_PKEY* key, const SigningKey& signer);
// Returns a PEM request (PKCS#10) for the signer's own key.
Result<std::string> create_request(std::span<const NameAttribute> subject, const SigningKey& signer);
// Adds the authority key identifier, sorts and signs the list, and returns it as PEM.
Result<std::string> sign_revocation_list(X509_CRL* list, const SigningKey& signer);

// Fails with bad_key if the point is not on the curve.
Result<Pkey> p256_public_key(const PublicKey& point);

}  // namespace hanse::x509
