// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who somebody is in a channel: a certificate, and what its organisation's MSP makes of it.
#pragma once
#include <memory>

#include "crypto/x509/x509_text.hpp"
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

struct Unit {
  std::string name;
  std::string certifiers;  // SHA-256 over the certificates of the authorities, from the issuer to the root
  bool operator==(const Unit&) const = default;
};

struct Identity {
  std::string msp_id, name;  // the common name
  std::string serialized;    // as it came
  Hash fingerprint;          // the same for every encoding and signature of the certificate
  std::string problem;       // why the MSP does not accept it; empty: it does
  unsigned roles = 0;        // a bit for each Role
  std::vector<Unit> units;
  std::int64_t valid_until_s = 0;
  x509::Pkey key;
  std::optional<PublicKey> p256_key;
  std::string other_key;  // the DER SubjectPublicKeyInfo of a key that is not P-256
  PublicKey key_id;       // `p256_key`, or hashed_key_id(other_key)

  bool is_valid() const { return problem.empty(); }
  bool has(Role role) const { return (roles >> static_cast<unsigned>(role) & 1) != 0; }
  bool has_expired(std::int64_t now_ms) const { return now_ms / 1000 > valid_until_s; }
};

using IdentityPtr = std::shared_ptr<const Identity>;  // shared by the cache of an MspSet and those who asked it

// What the certificate alone says; no MSP has judged it. Errors: bad_certificate.
Result<Identity> read_identity(const std::string& msp_id, std::string_view pem);
Hash fingerprint_of(X509* certificate);
std::optional<PublicKey> p256_key_of(const EVP_PKEY* key);
std::string der_of(const X509* certificate);

// Consensus identifies a consenter by 64 bytes. For a key that is not P-256, these are the SHA-256 of its DER
// SubjectPublicKeyInfo followed by zeros, which is never a point of that curve.
PublicKey hashed_key_id(std::string_view key_der);
bool is_hashed_key_id(const PublicKey& id);

}  // namespace hanse::fabric
