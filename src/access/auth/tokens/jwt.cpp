// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/jwt.hpp"

#include <algorithm>

#include "access/auth/tokens/base64url.hpp"
#include "base/lower_case.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kSubjectBytesMax = 255;        // OpenID Connect Core 1.0, section 2
constexpr double kNumericDateMax = 253'402'300'799;  // the end of the year 9999

Result<JsonDocument> decode_jwt_part(std::string_view part, std::string_view name) {
  const auto json = decode_base64url(part);
  if (!json) return fail(Code::refused, "the token's {} is not base64url", name);
  auto document = JsonDocument::parse(*json);
  if (!document) return fail(Code::refused, "the token's {} {}", name, document.error().text);
  return document;
}

Result<TimeMs> read_numeric_date(JsonNode claims, std::string_view name) {
  const auto seconds = claims[name].number();
  if (!seconds || *seconds < 0 || *seconds > kNumericDateMax)
    return fail(Code::refused, "the token's {} claim is missing or is not a time in seconds", name);
  return static_cast<TimeMs>(*seconds * 1000);
}

std::vector<std::string> split_scopes(std::string_view text) {
  std::vector<std::string> scopes = split(text, ' ');
  std::erase(scopes, "");
  return scopes;
}

}  // namespace

Result<Jwt> Jwt::parse(std::string_view token) {
  if (token.size() > kJwtBytesMax) return fail(Code::refused, "the token is longer than {} bytes", kJwtBytesMax);
  if (std::ranges::count(token, '.') != 2) return fail(Code::refused, "the token is not a signed JWT");
  const std::size_t first_dot = token.find('.');
  const std::size_t last_dot = token.rfind('.');
  Jwt jwt;
  jwt.header_ = TRY(decode_jwt_part(token.substr(0, first_dot), "header"));
  if (!is_supported_algorithm(jwt.algorithm()))
    return fail(Code::refused, "the token's algorithm (alg) is not accepted; use RSA, ECDSA or EdDSA");
  if (jwt.header_["crit"].exists()) return fail(Code::refused, "the token requires an unsupported extension (crit)");
  for (const std::string_view name : {"kid", "typ"})
    if (jwt.header_[name].exists() && !jwt.header_[name].string())
      return fail(Code::refused, "the token's {} header is not a string", name);
  jwt.claims_ = TRY(decode_jwt_part(token.substr(first_dot + 1, last_dot - first_dot - 1), "payload"));
  jwt.signature_ = decode_base64url(token.substr(last_dot + 1)).value_or("");
  if (jwt.signature_.empty()) return fail(Code::refused, "the token's signature is missing or is not base64url");
  jwt.text_ = token;
  return jwt;
}

Result<void> Jwt::verify_signature(const KeySet& keys) const {
  const std::string_view id = key_id();
  const bool is_known = keys.has_id(id);
  std::size_t tried = 0;
  for (const SigningKey& key : keys.keys()) {
    const std::string& candidate = key.parameters().id;
    const bool matches = is_known ? candidate == id : id.empty() || candidate.empty();
    if (!matches || !key.allows(algorithm())) continue;
    if (key.verifies(text_, algorithm(), signature_)) return {};
    if (++tried == kKeysTriedMax) break;
  }
  if (!is_known) return fail(Code::not_found, "the token is not signed with any of the issuer's known keys");
  if (tried == 0) return fail(Code::refused, "the token's algorithm (alg) does not match its key");
  return fail(Code::refused, "the token's signature is invalid");
}

Result<TimeMs> Jwt::check_claims(std::string_view issuer, std::string_view audience, TimeMs now_ms,
                                 std::string_view audience_claim) const {
  if (claims_["iss"].string() != issuer) return fail(Code::refused, "the token's issuer (iss) is not trusted");
  if (!has_audience(audience, audience_claim)) {
    if (claims_["aud"].exists()) return fail(Code::refused, "the token is for another audience (aud)");
    return fail(Code::refused, "the token does not name this service as its audience ({})", audience_claim);
  }
  if (subject().empty() || subject().size() > kSubjectBytesMax || printable(subject()) != subject())
    return fail(Code::refused, "the token's subject (sub) is missing, too long or not printable");
  const TimeMs expires_ms = TRY(read_numeric_date(claims(), "exp"));
  if (now_ms >= expires_ms) return fail(Code::refused, "the token has expired");
  for (const std::string_view name : {"nbf", "iat"}) {
    if (!claims_[name].exists()) continue;
    const TimeMs start_ms = TRY(read_numeric_date(claims(), name));
    if (start_ms > now_ms + kClockToleranceMs)
      return fail(Code::refused, "the token is not valid yet ({}); check the clocks of the node and the issuer", name);
  }
  return expires_ms;
}

std::string_view Jwt::algorithm() const { return header_["alg"].string().value_or(""); }
std::string_view Jwt::key_id() const { return header_["kid"].string().value_or(""); }
std::string_view Jwt::subject() const { return claims_["sub"].string().value_or(""); }

bool Jwt::has_audience(std::string_view audience, std::string_view claim) const {
  if (claim == "aud") return std::ranges::count(claims_["aud"].strings(), audience) > 0;
  return !claims_["aud"].exists() && std::ranges::count(list_claim(claim), audience) > 0;
}

TokenPurpose Jwt::purpose() const {
  std::string media_type = in_lower_case(header_["typ"].string().value_or("jwt"));
  if (media_type.starts_with("application/")) media_type.erase(0, media_type.find('/') + 1);
  if (media_type == "at+jwt") return TokenPurpose::access;  // RFC 9068
  if (media_type == "id_token+jwt") return TokenPurpose::identity;
  // Logout tokens and other security events (RFC 8417) may lack a type of their own.
  if ((media_type != "jwt" && media_type != "jose") || claims_["events"].exists()) return TokenPurpose::other;

  // Keycloak states the purpose in `typ`, and Amazon Cognito in `token_use`.
  for (const std::string_view name : {"typ", "token_use"}) {
    const std::string stated = in_lower_case(claims_[name].string().value_or(""));
    if (stated == "bearer" || stated == "access") return TokenPurpose::access;
    if (stated == "id") return TokenPurpose::identity;
    if (stated == "refresh" || stated == "offline" || stated == "logout") return TokenPurpose::other;
  }
  if (claims_["at_hash"].exists() || claims_["c_hash"].exists()) return TokenPurpose::identity;
  // Some providers copy the nonce into access tokens, which also have scopes.
  const bool has_scopes = claims_["scope"].exists() || claims_["scp"].exists();
  return claims_["nonce"].exists() && !has_scopes ? TokenPurpose::identity : TokenPurpose::unmarked;
}

std::vector<std::string> Jwt::list_claim(std::string_view path) const {
  const JsonNode claim = claims().find_path(path);
  if (const auto text = claim.string(); text && (path == "scope" || path == "scp")) return split_scopes(*text);
  return claim.names();
}

}  // namespace hanse::auth
