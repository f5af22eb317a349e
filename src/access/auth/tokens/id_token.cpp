// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/id_token.hpp"

#include "access/auth/tokens/jwt.hpp"

namespace hanse::auth {

Result<IdToken> verify_id_token(std::string_view token, const KeySet& keys, const IdTokenRules& rules, TimeMs now_ms) {
  const Jwt jwt = TRY(Jwt::parse(token));
  if (const auto signature = jwt.verify_signature(keys); !signature)
    return fail(Code::refused, "{}", signature.error().text);
  if (jwt.purpose() == TokenPurpose::access || jwt.purpose() == TokenPurpose::other)
    return fail(Code::refused, "the token is not an ID token");
  const TimeMs expires_ms = TRY(jwt.check_claims(rules.issuer, rules.client_id, now_ms));
  const JsonNode claims = jwt.claims();
  if (!claims["iat"].exists()) return fail(Code::refused, "the token's iat claim is missing");
  const bool needs_party = claims["azp"].exists() || claims["aud"].elements().size() > 1;
  if (needs_party && claims["azp"].string() != rules.client_id)
    return fail(Code::refused, "the token was issued to another client (azp)");
  if (!rules.is_refreshed && (rules.nonce.empty() || claims["nonce"].string() != rules.nonce))
    return fail(Code::refused, "the token's nonce does not belong to this sign-in");

  const bool is_elsewhere = claims["_claim_names"][rules.groups_claim].exists() ||
                            (rules.groups_claim == "groups" && claims["hasgroups"].exists());
  return IdToken{.subject = std::string(jwt.subject()),
                 .name = std::string(claims.find_path(rules.name_claim).string().value_or("")),
                 .groups = jwt.list_claim(rules.groups_claim),
                 .has_groups_claim = claims.find_path(rules.groups_claim).exists(),
                 .has_groups_overage = is_elsewhere && !claims.find_path(rules.groups_claim).exists(),
                 .expires_ms = expires_ms};
}

Result<std::vector<std::string>> groups_in_user_info(std::string_view json, std::string_view subject,
                                                     std::string_view groups_claim) {
  const auto document = JsonDocument::parse(json);
  if (!document) return fail(Code::bad_encoding, "the UserInfo response {}", document.error().text);
  if (document->root()["sub"].string() != subject)
    return fail(Code::bad_encoding, "the UserInfo response is about another user than the ID token");
  return document->root().find_path(groups_claim).names();
}

}  // namespace hanse::auth
