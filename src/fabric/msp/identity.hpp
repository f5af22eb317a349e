// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An identity in a channel: a certificate, and the validity and roles that its organisation's MSP assigns to it.
#pragma once
#include <memory>

#include "crypto/x509/x509_text.hpp"
#include "fabric/wire/configuration.hpp"
#include "fabric/wire/validation_rules.hpp"

namespace hanse::fabric {

struct Unit {
  std::string name;
  std::string certifiers;  // The SHA-256 of the CA certificates from the issuer to the root.
  bool operator==(const Unit&) const = default;
};

struct Identity {
  std::string msp_id, name;  // `name` is the certificate's common name.
  std::string serialized;    // The SerializedIdentity, exactly as received.
  Hash fingerprint;          // Independent of the certificate's encoding and signature.
  std::string problem;       // The reason why the MSP rejects the identity. Empty if it is valid.
  unsigned roles = 0;        // Has one bit for each Role.
  std::vector<Unit> units;
  std::int64_t valid_until_s = 0;
  x509::Pkey key;
  std::optional<PublicKey> p256_key;
  std::string other_key;        // The DER SubjectPublicKeyInfo of a key that is not P-256.
  PublicKey key_id;             // Equals `p256_key`, or hashed_key_id(other_key).
  bool signs_with_sm2 = false;  // True for an SM2 key in an MSP whose hash family is SM3.
  // The rules of the channel whose MSP produced this identity. They also govern its signatures and principals.
  ValidationRules rules = ValidationRules::legacy;
  std::string issuer = {}, serial = {};  // The issuer's common name, and the serial number in hex.

  bool is_valid() const { return problem.empty(); }
  bool has(Role role) const { return (roles >> static_cast<unsigned>(role) & 1) != 0; }
  bool has_expired(std::int64_t now_ms) const { return now_ms / 1000 > valid_until_s; }
};

using IdentityPtr = std::shared_ptr<const Identity>;  // The cache of an MspSet and its callers share ownership.

// Parses a certificate without validating it against an MSP. Errors: bad_certificate.
Result<Identity> read_identity(const std::string& msp_id, std::string_view pem);
Hash fingerprint_of(X509* certificate);
std::string der_of(const X509* certificate);

// Consensus identifies a consenter by 64 bytes. For a key that is not P-256, these are the SHA-256 of its DER
// SubjectPublicKeyInfo followed by zeros, which is never a point of that curve.
PublicKey hashed_key_id(std::string_view key_der);
bool is_hashed_key_id(const PublicKey& id);

}  // namespace hanse::fabric
