// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks of the keys behind certificates. Arguments are PEM texts, as in x509.hpp.
#pragma once

#include "crypto/x509/x509.hpp"

namespace hanse::x509 {

// Fails with bad_certificate unless each of the CA's keys belongs to one of its certificates.
Result<void> check_authority_keys(const Identity& authority);

// Returns true if the first certificate certifies the first private key.
bool certifies_key(std::string_view certificate, std::string_view key);
// Returns true if the first certificates of both texts certify the same public key.
bool certify_same_key(std::string_view one, std::string_view other);

}  // namespace hanse::x509
