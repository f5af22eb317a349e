// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/access_token.hpp"

namespace hanse::auth {

Result<VerifiedToken> check_access_claims(const Jwt& jwt, const IssuerSettings& issuer, TimeMs now_ms) {
  const TokenPurpose purpose = jwt.purpose();
  if (purpose == TokenPurpose::identity) return fail(Code::refused, "the token is an ID token; send the access token");
  if (purpose == TokenPurpose::other) return fail(Code::refused, "the token is not an access token");
  // Accepting such a token without the proof would remove the protection that its issuer intended.
  if (jwt.claims()["cnf"].exists())
    return fail(Code::refused, "the token is bound to a key (cnf); only bearer tokens are supported");
  const TimeMs expires_ms = TRY(jwt.check_claims(issuer.issuer, issuer.audience, now_ms, issuer.audience_claim));
  const JsonNode id = jwt.claims()["jti"];
  if (id.exists() && !id.string()) return fail(Code::refused, "the token's jti claim is not a string");
  return VerifiedToken{.issuer_name = issuer.name,
                       .subject = std::string(jwt.subject()),
                       .id = std::string(id.string().value_or("")),
                       .expires_ms = expires_ms,
                       .groups = jwt.list_claim(issuer.groups_claim),
                       .accounts = jwt.list_claim(issuer.accounts_claim)};
}

}  // namespace hanse::auth
