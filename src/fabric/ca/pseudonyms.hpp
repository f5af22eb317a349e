// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Traces a pseudonymous certificate to its owner. The CA has the owner in its database. An auditor decrypts the owner
// from the certificate, which contains it under the auditor's RSA key (OAEP with SHA-256).
#pragma once

#include "fabric/ca/authority.hpp"

namespace hanse::fabric::ca {

// Loads an RSA public key or certificate. Errors: io, bad_encoding, bad_key.
Result<x509::Pkey> load_auditor_key(const std::string& file);

// These take PEM texts, and return the owner's id. Errors: bad_certificate, bad_key, not_found.
Result<std::string> trace_as_authority(std::string_view certificate, Authority& authority);
// Checks that the first certificate in `issuer` signed the certificate, because anyone can copy the encrypted owner
// from a pseudonym into a certificate of their own.
Result<std::string> trace_as_auditor(std::string_view certificate, std::string_view private_key,
                                     std::string_view issuer);

}  // namespace hanse::fabric::ca
