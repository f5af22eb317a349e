// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses and verifies what clients sign: certificate requests (PKCS#10) and authorization tokens. Thread-safe.
#pragma once

#include "crypto/x509/x509_template.hpp"
#include "fabric/ca/records.hpp"
#include "net/http/http_message.hpp"

namespace hanse::fabric::ca {

struct SigningRequest {
  x509::Pkey key;
  std::string common_name;
  std::vector<x509::NameAttribute> subject;  // Only the attributes that a certificate may take over.
  std::vector<x509::AlternativeName> hosts;
  bool is_for_authority = false;
};

// Fails with kBadRequestPem, also for a request that its key did not sign, or with kBadRequestField.
Result<SigningRequest> parse_signing_request(std::string_view pem);

// Classifies each host as an IP address, a mail address, a URI or a DNS name. Errors: kBadRequestField.
Result<std::vector<x509::AlternativeName>> parse_hosts(std::span<const std::string> hosts);

// Returns the subject that Fabric CA would issue, down to its encoding, because chaincode derives client IDs from it.
std::vector<x509::NameAttribute> subject_of(std::vector<x509::NameAttribute> requested, const std::string& common_name,
                                            const std::vector<std::string>& units);

// Returns the certificate whose key signed the request's method, target and body. It does not check who issued the
// certificate. Errors: kUnauthenticated.
Result<x509::X509Handle> verify_token(std::string_view token, const net::HttpRequest& request);

CertificateId id_of(X509* certificate);

}  // namespace hanse::fabric::ca
