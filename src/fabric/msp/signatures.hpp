// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signatures as Fabric has them: ECDSA over SHA-256, in DER and with a low s, or Ed25519. Those of P-256 are checked
// many at a time, and a process checks none twice: its orderer and its peer see the same ones.
#pragma once
#include <mutex>
#include <span>

#include "fabric/msp/identity.hpp"

namespace hanse::fabric {

using MessageParts = std::initializer_list<std::string_view>;
using RawSignature = FixedBytes<64>;  // r ‖ s

std::string der_of(const RawSignature& signature);
std::optional<RawSignature> raw_signature_of(std::string_view der);  // none: malformed, or a high s

// A signature that waits for its check. One of another curve than P-256 is checked when this is made.
struct SignatureCheck {
  SignatureCheck(const Identity& signer, MessageParts message, std::string_view signature);
  SignatureCheck(const PublicKey& key, const Hash& digest, const RawSignature& signature)
      : key(key), digest(digest), signature(signature) {}

  PublicKey key;
  Hash digest;
  RawSignature signature;
  std::optional<bool> is_valid;
};

// Any thread.
class SignatureCache {
 public:
  void check(std::span<SignatureCheck> checks);  // gives each its `holds`
  bool verify(SignatureCheck one);
  void add(const SignatureCheck& good);

 private:
  std::mutex mutex_;
  std::vector<Hash> good_ = std::vector<Hash>(1u << 16);  // a later one takes the place of an earlier one
};

// One's own certificate and key. Any thread.
class Signer {
 public:
  // Errors: bad_certificate, bad_key (also that of another certificate).
  static Result<Signer> from(const std::string& msp_id, std::string_view certificate, std::string_view key);
  // Like from(), but also accepts an RSA key. Fabric allows RSA for TLS, but not for MSP identities.
  static Result<Signer> from_tls(std::string_view certificate, std::string_view key);

  const Identity& identity() const { return *identity_; }
  std::string sign(MessageParts message) const;
  RawSignature sign_digest(const Hash& digest) const;  // of a P-256 key
  SignatureHeader new_header() const;                  // with a random nonce
  Envelope envelope(const ChannelHeader& channel, std::string data) const;

 private:
  static Result<Signer> load(const std::string& msp_id, std::string_view certificate, std::string_view key);
  std::string sign_by_ecdsa(const Hash& digest) const;

  IdentityPtr identity_;
  std::shared_ptr<EVP_PKEY> key_;  // shared by copies
};

}  // namespace hanse::fabric
