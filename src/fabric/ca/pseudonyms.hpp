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
// It does not check who issued the certificate, so take the certificate from a channel's ledger.
Result<std::string> trace_as_auditor(std::string_view certificate, std::string_view private_key);

}  // namespace hanse::fabric::ca
