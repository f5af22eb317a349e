// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's signatures: ECDSA over SHA-256, in DER and with a low s, or Ed25519. P-256 signatures are verified in
// batches. Recent valid ones are cached, because the orderer and the peer of a node see the same signatures.
#pragma once
#include <mutex>
#include <span>

#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

using MessageParts = std::initializer_list<std::string_view>;
using RawSignature = FixedBytes<64>;  // r ‖ s

std::string der_of(const RawSignature& signature);
// Returns nothing if the encoding is malformed or s is high.
std::optional<RawSignature> raw_signature_of(std::string_view der);
// Returns the canonical ECDSA signature with the lower of s and n - s, or "" if it is malformed.
std::string with_low_s(const EVP_PKEY* key, std::string_view der);

// A signature to verify. For keys other than P-256, the constructor verifies it and sets `is_valid` immediately.
struct SignatureCheck {
  SignatureCheck(const Identity& signer, MessageParts message, std::string_view signature);
  SignatureCheck(const PublicKey& key, const Hash& digest, const RawSignature& signature)
      : key(key), digest(digest), signature(signature) {}

  PublicKey key;
  Hash digest;
  RawSignature signature;
  std::optional<bool> is_valid;
};

// Verifies signatures and remembers up to 65,536 valid ones. Thread-safe.
class SignatureCache {
 public:
  void check(std::span<SignatureCheck> checks);  // Sets `is_valid` in every check.
  bool verify(SignatureCheck one);
  void add(const SignatureCheck& good);

 private:
  std::mutex mutex_;
  std::vector<Hash> good_ = std::vector<Hash>(1u << 16);  // A new entry evicts the one in its slot.
};

// A certificate with its private key. Thread-safe.
class Signer {
 public:
  // Loads PEM texts. Errors: bad_certificate, bad_key (also if the key does not match the certificate).
  static Result<Signer> from(const std::string& msp_id, std::string_view certificate, std::string_view key);
  // Like from(), but also accepts an RSA key. Fabric allows RSA for TLS, but not for MSP identities.
  static Result<Signer> from_tls(std::string_view certificate, std::string_view key);

  const Identity& identity() const { return *identity_; }
  std::string sign(MessageParts message) const;
  RawSignature sign_digest(const Hash& digest) const;  // Requires a P-256 key.
  SignatureHeader new_header() const;                  // Returns a header with this identity and a random nonce.
  Envelope envelope(const ChannelHeader& channel, std::string data) const;

 private:
  static Result<Signer> load(const std::string& msp_id, std::string_view certificate, std::string_view key);
  std::string sign_by_ecdsa(const Hash& digest) const;

  IdentityPtr identity_;
  std::shared_ptr<EVP_PKEY> key_;  // Copies of the signer share ownership.
};

}  // namespace hanse::fabric
