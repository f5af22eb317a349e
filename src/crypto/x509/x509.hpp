// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Certificates of a chain (RFC 5280, ECDSA on P-256 with SHA-256): authorities, and what they issue to nodes and to
// programs that use the SDK. Values in and out are PEM texts; checking a chain during a handshake is TLS's work, and
// x509_revocation.hpp takes back what was issued.
//
// With Suite::sm each text holds SM2 parts behind the P-256 one: an authority has one more certificate and key; a node
// or a client has two more, one to sign and one to encrypt (GB/T 38636), and asks with three requests. SM2 signs with
// SM3 under the identity 1234567812345678. Each function does its work for all parts.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "crypto/suite.hpp"

namespace hanse::x509 {

enum class Usage : std::uint8_t {
  node,      // both sides of TLS: a node listens and connects
  client,    // the client's side only
};

// The algorithm of the key that is not SM2. Several FISCO BCOS 2.x clients cannot use P-256, and all can use RSA-3072.
enum class KeyType : std::uint8_t { p256, rsa };

// Seconds relative to now. A little of the past allows for clocks that differ.
struct Validity {
  std::int64_t from_s = -3600;
  std::int64_t until_s = 0;

  static constexpr Validity days(std::int64_t count) { return {.until_s = count * 86'400}; }
};

struct Identity {
  std::string certificate;   // PEM
  std::string key;           // PEM, PKCS#8: secret
};

// `name` is the common name: 1 to 64 of A–Z a–z 0–9 . _ -   Errors: bad_certificate.
Result<Identity> create_authority(std::string_view name, Validity validity, Suite suite = Suite::standard,
                                  KeyType type = KeyType::p256);
// The new keys have the suite and type of the authority's.
Result<Identity> issue(const Identity& authority, std::string_view name, Usage usage, Validity validity);

// A key whose owner asks an authority for a certificate (PKCS#10, RFC 2986), so that the key stays where it is.
std::string create_key(Suite suite = Suite::standard, KeyType type = KeyType::p256);  // PEM, as in Identity
KeyType key_type_of(std::string_view certificate);       // rsa: the first one certifies an RSA key
std::string complete_key(std::string key, Suite suite);  // adds the SM2 keys if they are lacking
Suite suite_of(std::string_view certificates);           // sm: one of them certifies an SM2 key
Result<std::string> make_request(std::string_view name, std::string_view key);
// The certificate for a request; `name`: in place of the one that it asks for. Parts for which the authority has
// no key are left out. Errors: bad_certificate, also for a request that its key did not sign.
Result<std::string> answer_request(const Identity& authority, std::string_view request, std::string_view name,
                                   Usage usage, Validity validity);

// A private key without the password that it may be under, and one under a password. Errors: bad_key.
Result<std::string> open_key(std::string_view key, std::string_view password);
Result<std::string> close_key(std::string_view key, std::string_view password);

struct Certificate {
  std::string name, issuer;          // common names; empty when there is none
  std::string serial;                // hex
  Hash fingerprint;                  // SHA-256 of the DER form
  std::int64_t valid_from_s = 0;     // seconds since 1970-01-01 UTC
  std::int64_t valid_until_s = 0;
  bool authority = false;
  Suite suite = Suite::standard;
};

Result<Certificate> parse_certificate(std::string_view pem);         // the first one in the text
// All that stand in the text, at least one.
Result<std::vector<Certificate>> parse_certificates(std::string_view pem);
Result<std::vector<std::string>> split_certificates(std::string_view pem);  // each as a text of its own
std::vector<std::string> split_keys(std::string_view pem);                  // likewise

}  // namespace hanse::x509
