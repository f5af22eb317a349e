// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An identity provider whose JWTs a node accepts, and what a verified token says.
#pragma once

#include <string>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::auth {

struct IssuerSettings {
  std::string name;      // The name in the policy file.
  std::string issuer;    // The value of `iss`. Without `keys` and `keys_url`, OIDC discovery starts from this URL.
  std::string audience;  // A value that `audience_claim` must contain.
  std::string keys_url = {};
  std::string keys = {};    // The text of a key file: a JWK Set or PEM public keys. If set, nothing is fetched.
  std::string ca_pem = {};  // If set, the only CAs trusted for fetching keys.
  // Claim names, or paths such as `realm_access.roles`. A claim is a string or a list of strings.
  std::string groups_claim = {}, accounts_claim = {};
  std::string audience_claim = "aud";  // Another claim may name this service in tokens that have no `aud`.

  bool operator==(const IssuerSettings&) const = default;
};

struct VerifiedToken {
  std::string issuer_name;  // IssuerSettings::name
  std::string subject;
  std::string id;         // `jti`, if present
  TimeMs expires_ms = 0;  // `exp`, without any tolerance
  std::vector<std::string> groups, accounts;
};

}  // namespace hanse::auth
