// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// P-256 keys on a PKCS#11 token, for signing certificates. Timeouts, threads and errors are as in pkcs11_token.hpp.
// pkcs11_token.cpp defines these functions.
#pragma once

#include "crypto/x509/x509_template.hpp"
#include "keys/device/pkcs11_uri.hpp"

namespace hanse {

// Generates a non-extractable key. Fails with in_use if the name is taken.
Result<void> pkcs11_make_p256_key(const DeviceUri& uri);
Result<PublicKey> pkcs11_p256_public_key(const DeviceUri& uri);  // errors: also bad_key (another curve)

// Returns a function that signs with the key, and keeps one session open between calls. Its signatures are unchecked.
x509::DigestSigner pkcs11_digest_signer(const DeviceUri& uri);

}  // namespace hanse
