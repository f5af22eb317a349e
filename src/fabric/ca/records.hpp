// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a CA remembers about identities and certificates.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hanse::fabric::ca {

constexpr std::int64_t kUnlimited = -1;

struct Attribute {
  std::string name, value;
  bool is_default = false;  // Fabric's `ecert`: certificates contain it unless the request lists attributes.

  bool operator==(const Attribute&) const = default;
};
using Attributes = std::vector<Attribute>;  // No name occurs twice.

struct Identity {
  std::string id, type;
  std::string affiliation;  // a dotted path; empty for the root
  Attributes attributes = {};
  std::int64_t max_enrollments = kUnlimited;
  std::string password_hash = {};  // bcrypt
  std::int64_t enrollments = 0, wrong_passwords = 0;
  bool is_revoked = false;
};

// Both are in the form of normalise_hex().
struct CertificateId {
  std::string serial, authority_key_id;

  bool operator==(const CertificateId&) const = default;
};

struct CertificateRecord {
  CertificateId id;
  std::string owner, pem;
  std::int64_t expires_s = 0;
  std::optional<std::int64_t> revoked_s = {};
  std::int64_t reason = 0;  // a CRLReason of RFC 5280
  bool is_pseudonym = false;
};

// Inclusive bounds, in seconds since 1970-01-01 UTC.
struct TimeRange {
  std::optional<std::int64_t> from_s, until_s;

  bool is_set() const { return from_s || until_s; }
};

}  // namespace hanse::fabric::ca
