// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Describes and verifies X.509 certificates from any CA, including SM2 certificates.
#pragma once

#include <string>
#include <vector>

#include "crypto/x509/x509_text.hpp"

namespace hanse::key_tools {

struct CertificateDetails {
  std::string subject, issuer;  // in the syntax of RFC 2253
  std::string serial;
  Hash fingerprint;  // SHA-256
  std::int64_t valid_from_s = 0, valid_until_s = 0;
  std::string key_type, signature_algorithm;
  bool is_ca = false;
  std::vector<std::pair<std::string, std::string>> extensions;  // names and values, as OpenSSL prints them
};

// Accepts PEM with any number of certificates, or one certificate in DER. Errors: bad_certificate.
Result<std::vector<x509::X509Handle>> decode_certificates(std::string_view content);

CertificateDetails describe_certificate(X509* certificate);

struct TrustSettings {
  std::vector<x509::X509Handle> roots;  // need not be self-signed
  std::vector<x509::X509Handle> intermediates;
  std::vector<x509::CrlHandle> revocation_lists;
  std::string host;  // If set, the certificate must be valid for this DNS name or IP address.
  std::int64_t time_s = 0;
};

struct VerifiedChain {
  std::vector<CertificateDetails> certificates;  // The last one is the trusted CA.
  std::vector<std::string> unchecked;            // subjects that no current revocation list covers
};

// Returns the chain from the certificate to a root. Each revocation list must be signed by one of the given CAs, and
// applies even if it has expired. Errors: not_found (an issuer is missing), bad_certificate.
Result<VerifiedChain> verify_chain(X509* certificate, const TrustSettings& trust);

}  // namespace hanse::key_tools
