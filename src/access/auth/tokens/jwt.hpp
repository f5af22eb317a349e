// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A signed JSON Web Token (RFC 7519), and the checks that access tokens and ID tokens share. Header parameters that
// carry or locate a key (jwk, jku, x5c and x5u) are never read. No error text quotes the token.
#pragma once

#include "access/auth/tokens/json_document.hpp"
#include "access/auth/tokens/key_set.hpp"
#include "protocol/types.hpp"

namespace hanse::auth {

inline constexpr std::size_t kJwtBytesMax = 32u << 10;  // The 200 group IDs that Entra ID may send take 10 KiB.
inline constexpr TimeMs kClockToleranceMs = 60'000;     // It applies to `nbf` and `iat`, but not to `exp`.

// What a token says about its own purpose. Many providers mark only one kind, or neither.
enum class TokenPurpose : std::uint8_t { unmarked, access, identity, other };

class Jwt {
 public:
  // Checks the syntax and the header, but not the signature or the claims. Errors: refused.
  static Result<Jwt> parse(std::string_view token);

  // Errors: not_found (a newer key set might verify the token), refused.
  Result<void> verify_signature(const KeySet& keys) const;
  // Checks iss, aud, sub, exp, nbf and iat, and returns the expiry. Errors: refused.
  Result<TimeMs> check_claims(std::string_view issuer, std::string_view audience, TimeMs now_ms,
                              std::string_view audience_claim = "aud") const;

  JsonNode claims() const { return claims_.root(); }
  std::string_view key_id() const;  // Empty if the header has no `kid`.
  std::string_view subject() const;
  // A claim other than `aud` counts only in a token without `aud`, which cannot be an ID token.
  bool has_audience(std::string_view audience, std::string_view claim) const;
  TokenPurpose purpose() const;
  // Returns the names in a claim (JsonNode::names). `scope` and `scp` are split at spaces; other strings are not.
  std::vector<std::string> list_claim(std::string_view path) const;

 private:
  std::string_view algorithm() const;

  std::string text_, signature_;
  JsonDocument header_, claims_;
};

}  // namespace hanse::auth
