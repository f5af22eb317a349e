// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts between PEM text and OpenSSL's certificates, keys and revocation lists.
#pragma once

#include <openssl/pem.h>
#include <openssl/x509.h>

#include <string>
#include <string_view>
#include <vector>

#include "crypto/openssl_handle.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::x509 {

using Bio = OpensslHandle<BIO, BIO_free_all>;
using Pkey = OpensslHandle<EVP_PKEY, EVP_PKEY_free>;
using X509Handle = OpensslHandle<X509, X509_free>;
using CrlHandle = OpensslHandle<X509_CRL, X509_CRL_free>;

int no_password(char*, int, int, void*);  // never asks at the terminal
Bio reader(std::string_view text);
std::string text_of(const Bio& memory);

// These return all objects of one kind, at least one, and skip other kinds. Errors: bad_certificate.
Result<std::vector<X509Handle>> read_certificates(std::string_view pem);
Result<std::vector<CrlHandle>> read_revocation_lists(std::string_view pem);

// Returns all private keys, at least one. Errors: bad_key.
Result<std::vector<Pkey>> read_keys(std::string_view pem);

bool is_sm2(const EVP_PKEY* key);
// OpenSSL checks an SM2 signature under no identity unless it is told one. read_certificates() does this.
void expect_sm2_identity(X509* certificate);
ASN1_OCTET_STRING* new_sm2_identity();
// For X509_sign_ctx() and its kin; null: the key cannot sign.
using DigestContext = OpensslHandle<EVP_MD_CTX, EVP_MD_CTX_free>;
DigestContext signing_context(EVP_PKEY* key);
DigestContext verifying_context(EVP_PKEY* key);  // Both use SM3 for an SM2 key, and SHA-256 for any other.
bool is_signed_by(X509_CRL* list, EVP_PKEY* key);

// Returns the CA that signed the list, or null.
X509* signer_of(X509_CRL* list, const std::vector<X509Handle>& authorities);

// The signer of a new certificate. Without `certificate`, the new one is self-signed.
struct Issuer {
  X509Handle certificate;
  Pkey key;
};
// Returns one issuer for each of the CA's keys. Errors: bad_certificate.
Result<std::vector<Issuer>> open_issuers(const Identity& authority);

std::string common_name(const X509_NAME* name);
std::int64_t seconds_of(const ASN1_TIME* time);  // since 1970-01-01 UTC; 0: none
std::string hex_of(const ASN1_INTEGER* serial);

}  // namespace hanse::x509
