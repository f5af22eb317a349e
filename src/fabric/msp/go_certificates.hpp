// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The points in which Go's certificate handling, and so Fabric's, differs from OpenSSL's.
#pragma once
#include <span>

#include "crypto/x509/x509_text.hpp"

namespace hanse::fabric {

using CertificateChain = std::vector<x509::X509Handle>;  // Runs from a certificate to its root.

// Returns the first well-formed PEM block, whatever its label and whatever surrounds it, as a plain PEM certificate.
// Fails with bad_certificate if there is no such block, or if it is not exactly one DER certificate.
Result<std::string> first_pem_certificate(std::string_view text);

// Checks a chain that OpenSSL has verified. Fails with bad_certificate if the CAs also form a second chain, if a
// certificate lists extended key usages without serverAuth, or if a signature uses SHA-1.
Result<void> check_chain_like_go(const CertificateChain& chain, std::span<const x509::X509Handle> roots,
                                 std::span<const x509::X509Handle> intermediates);

// Returns the certificate's DER encoding, with a low s if `issuer` signed it with ECDSA.
std::string sanitised_der(const X509* certificate, const X509* issuer);

}  // namespace hanse::fabric
