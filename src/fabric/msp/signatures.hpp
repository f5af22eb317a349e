// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's signatures: ECDSA over SHA-256, in DER and with a low s, or Ed25519. Hanse adds SM2 over SM3, in DER and
// with the default signer ID. P-256 signatures are verified in batches. Recent valid ones are cached, because the
// orderer and the peer of a node see the same signatures.
#pragma once
#include <functional>
#include <mutex>
#include <span>

#include "fabric/msp/identity.hpp"

namespace hanse {
class DeviceKey;
}

namespace hanse::fabric {

using MessageParts = std::initializer_list<std::string_view>;
using RawSignature = FixedBytes<64>;  // r ‖ s

std::string der_of(const RawSignature& signature);
// Returns nothing if the encoding is malformed or s is high.
std::optional<RawSignature> raw_signature_of(std::string_view der);
// Returns the canonical ECDSA signature with the lower of s and n - s, or "" if it is malformed.
std::string with_low_s(const EVP_PKEY* key, std::string_view der);

// Verifies with OpenSSL and the hash function that belongs to the key's type. Unlike SignatureCheck, accepts a high s.
bool verify_with_any_key(EVP_PKEY* key, std::string_view message, std::string_view signature);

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

// A certificate with its private key, which is in memory or in a PKCS#11 token. Only a token can fail to sign. A call
// then blocks for up to twice the token's timeout, and later calls fail immediately until it is back. Thread-safe.
class Signer {
 public:
  // Loads PEM texts. Errors: bad_certificate, bad_key (also if the key does not match the certificate).
  static Result<Signer> from(const std::string& msp_id, std::string_view certificate, std::string_view key);
  // Like from(), but also accepts an RSA key. Fabric allows RSA for TLS, but not for MSP identities.
  static Result<Signer> from_tls(std::string_view certificate, std::string_view key);
  // Uses the P-256 key at a pkcs11: URI, without contacting the token yet. If the URI names no key, the key's ID is
  // derived from the certificate, as in Fabric. Errors: bad_certificate, bad_key, bad_config.
  static Result<Signer> from_token(const std::string& msp_id, std::string_view certificate, std::string_view uri);

  const Identity& identity() const { return *identity_; }
  bool is_in_token() const { return token_ != nullptr; }
  // Returns the cause while the token cannot sign. From the first call on, the token is probed in the background.
  std::optional<Error> outage() const;

  Result<std::string> try_sign(MessageParts message) const;
  // For requests that can be repeated. If the token fails, the signature is empty and its receiver rejects it.
  std::string sign(MessageParts message) const { return try_sign(message).value_or(""); }
  // Signs without blocking, and requires a token. `done` may run on any thread, and must not block.
  void sign_async(MessageParts message, std::move_only_function<void(Result<std::string>)> done) const;
  Result<RawSignature> sign_digest(const Hash& digest) const;  // Requires a P-256 key.
  SignatureHeader new_header() const;  // Returns a header with this identity and a random nonce.
  Envelope envelope(const ChannelHeader& channel, std::string data) const;

 private:
  static Result<Signer> load(const std::string& msp_id, std::string_view certificate, std::string_view key);
  std::string sign_by_ecdsa(const Hash& digest) const;

  IdentityPtr identity_;
  // One of these two is set. Copies of the signer share ownership.
  std::shared_ptr<EVP_PKEY> key_;
  std::shared_ptr<DeviceKey> token_;
};

}  // namespace hanse::fabric
