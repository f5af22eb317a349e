// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/oidc_client.hpp"

#include "access/auth/tokens/base64url.hpp"
#include "access/auth/tokens/uri.hpp"
#include "base/encoding/base64.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"
#include "crypto/tokens.hpp"
#include "server/console/users.hpp"

namespace hanse::console {
namespace {

// Limits how often anonymous requests reach the provider, but still lets the login dialog report an outage.
constexpr std::chrono::seconds kMetadataKeptFor{2};
constexpr std::size_t kClaimedNameSizeMax = 100;

using FormFields = std::vector<std::pair<std::string_view, std::string>>;

std::string form_encode(const FormFields& fields) {
  std::string form;
  for (const auto& [name, value] : fields)
    form += fmt::format("{}{}={}", form.empty() ? "" : "&", name, percent_encode(value));
  return form;
}

std::string derive_secret(std::string_view key, std::string_view purpose, std::string_view ticket) {
  return to_hex(hmac_sha256(key, fmt::format("{} {}", purpose, ticket)));
}

std::string pkce_challenge(const std::string& verifier) {
  const Hash hash = sha256(as_bytes(verifier));
  return auth::encode_base64url(as_text(BytesView(hash)));
}

// Only a registered kind of code is repeated, because a provider's other texts might quote the request.
std::string_view oauth_error_code(std::string_view text) {
  constexpr std::size_t kSizeMax = 40;
  const bool is_code = text.size() <= kSizeMax && text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == text.npos;
  return is_code && !text.empty() ? text : "no error code";
}

TransferRequest grant_request(const OidcSettings& settings, const auth::ProviderMetadata& provider, FormFields form) {
  TransferRequest request{
      .url = provider.token_endpoint,
      .headers = {"Content-Type: application/x-www-form-urlencoded", "Accept: application/json"},
      .ca_pem = settings.ca_pem,
      .uses_curl_environment = !auth::is_loopback_authority(auth::uri_authority(provider.token_endpoint)),
      .timeout = std::chrono::seconds(settings.timeout_seconds)};
  const std::vector<std::string>& methods = provider.token_auth_methods;
  const bool accepts_basic = methods.empty() || std::ranges::count(methods, "client_secret_basic") != 0;
  if (!settings.client_secret.empty() && accepts_basic) {
    // RFC 6749, section 2.3.1, encodes both parts before joining them.
    request.headers.push_back("Authorization: Basic " + to_base64(percent_encode(settings.client_id) + ":" +
                                                                  percent_encode(settings.client_secret)));
  } else {
    form.emplace_back("client_id", settings.client_id);
    if (!settings.client_secret.empty()) form.emplace_back("client_secret", settings.client_secret);
  }
  request.body = form_encode(form);
  return request;
}

}  // namespace

std::string new_oidc_ticket(TimeMs now_ms) { return fmt::format("{}.{}", now_ms + kOidcLoginLastsMs, random_token()); }

OidcSecrets derive_oidc_secrets(std::string_view key, std::string_view ticket) {
  return {derive_secret(key, "state", ticket), derive_secret(key, "nonce", ticket),
          derive_secret(key, "verifier", ticket)};
}

Result<OidcSecrets> check_oidc_response(std::string_view key, const OidcResponse& response, TimeMs now_ms) {
  OidcSecrets secrets = derive_oidc_secrets(key, response.ticket);
  if (!equals_in_constant_time(response.state, secrets.state))
    return fail(Code::refused, "this login was not started in this browser tab, or the node has restarted; try again");
  const std::string_view expiry = std::string_view(response.ticket).substr(0, response.ticket.find('.'));
  if (now_ms >= parse_int<TimeMs>(expiry).value_or(0))
    return fail(Code::refused, "the login took more than {} minutes; try again", kOidcLoginLastsMs / 60'000);
  if (response.code.empty() || !response.error.empty())
    return fail(Code::refused, "the identity provider did not log you in ({})", oauth_error_code(response.error));
  return secrets;
}

std::string authorisation_url(const OidcSettings& settings, const std::string& endpoint, const OidcSecrets& secrets) {
  return endpoint + (endpoint.contains('?') ? "&" : "?") +
         form_encode({{"response_type", "code"},
                      {"client_id", settings.client_id},
                      {"redirect_uri", settings.redirect_url},
                      {"scope", settings.scopes},
                      {"state", secrets.state},
                      {"nonce", secrets.nonce},
                      {"code_challenge", pkce_challenge(secrets.verifier)},
                      {"code_challenge_method", "S256"}});
}

TransferRequest token_request(const OidcSettings& settings, const auth::ProviderMetadata& provider,
                              const std::string& code, const std::string& verifier) {
  FormFields form{{"grant_type", "authorization_code"},
                  {"code", code},
                  {"redirect_uri", settings.redirect_url},
                  {"code_verifier", verifier}};
  return grant_request(settings, provider, std::move(form));
}

Result<OidcTokens> parse_token_response(const TransferResponse& response, bool needs_id_token) {
  const Json body = parse_json(response.body).value_or(Json());
  const auto member = [&](const char* name) {
    return body.contains(name) && body[name].is_string() ? body[name].get<std::string>() : std::string();
  };
  if (response.status == 200) {
    if (const char* name = needs_id_token ? "id_token" : "access_token"; member(name).empty())
      return fail(Code::unreachable, "the token endpoint returned no {}", name);
    return OidcTokens{member("id_token"), member("access_token"), member("refresh_token")};
  }
  const std::string error = member("error");
  if (error == "invalid_grant")
    return fail(Code::refused, "the identity provider rejected the login as expired or already used; try again");
  return fail(Code::unreachable,
              "the token endpoint returned HTTP {} ({}); check [oidc] client_id and client_secret_file",
              response.status, oauth_error_code(error));
}

OidcClient::OidcClient(OidcSettings settings) : settings_(std::move(settings)), key_(random_token()) {}

auth::FetchOptions OidcClient::fetch_options(const std::stop_token& stop) const {
  return {.ca_pem = settings_.ca_pem, .timeout = std::chrono::seconds(settings_.timeout_seconds), .stop = stop};
}

Result<auth::ProviderMetadata> OidcClient::discover(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  if (std::chrono::steady_clock::now() < metadata_expires_at_) return metadata_;
  lock.unlock();
  auto metadata = auth::discover_provider(settings_.issuer, fetch_options(stop));
  if (!metadata) return fail(Code::unreachable, "discovery failed: {}", metadata.error().text);
  if (metadata->authorization_endpoint.empty() || metadata->token_endpoint.empty())
    return fail(Code::unreachable, "the provider does not offer the authorisation code flow");
  lock.lock();
  metadata_ = *metadata;
  metadata_expires_at_ = std::chrono::steady_clock::now() + kMetadataKeptFor;
  return metadata;
}

Result<std::string> OidcClient::start(const std::string& ticket, const std::stop_token& stop) {
  const auto provider = TRY(discover(stop));
  return authorisation_url(settings_, provider.authorization_endpoint, derive_oidc_secrets(key_, ticket));
}

Result<auth::IdToken> OidcClient::verify(const auth::ProviderMetadata& provider, const std::string& id_token,
                                         const std::string& nonce, TimeMs now_ms, const std::stop_token& stop) const {
  const auto keys = auth::fetch_key_set(provider.keys_url, fetch_options(stop));
  if (!keys) return fail(Code::unreachable, "cannot fetch the provider's keys: {}", keys.error().text);
  const auth::IdTokenRules rules{.issuer = settings_.issuer,
                                 .client_id = settings_.client_id,
                                 .nonce = nonce,
                                 .name_claim = settings_.name_claim,
                                 .groups_claim = settings_.groups_claim,
                                 .is_refreshed = nonce.empty()};
  auto token = auth::verify_id_token(id_token, *keys, rules, now_ms);
  if (!token) return fail(Code::refused, "the provider's ID token is invalid: {}", token.error().text);
  if (token->has_groups_overage && token->groups.empty())
    return fail(Code::refused,
                "the identity provider omitted your groups because there are too many; ask its administrator to send "
                "only the groups that are assigned to this application");
  return token;
}

// Some providers, such as Okta, keep ID tokens short and return the groups only from this endpoint.
Result<void> OidcClient::ask_user_info(const auth::ProviderMetadata& provider, OidcGrant& grant,
                                       const std::stop_token& stop) const {
  const auto user_info =
      auth::fetch_user_info(provider.user_info_endpoint, grant.tokens.access_token, fetch_options(stop));
  if (!user_info)
    return fail(user_info.error().code == Code::refused ? Code::refused : Code::unreachable,
                "the UserInfo request failed: {}", user_info.error().text);
  auto groups = TRY(auth::groups_in_user_info(*user_info, grant.claims.subject, settings_.groups_claim));
  if (!grant.claims.has_groups_claim) grant.claims.groups = std::move(groups);
  return {};
}

Result<OidcGrant> OidcClient::finish(const OidcResponse& response, TimeMs now_ms, const std::stop_token& stop) {
  const auto secrets = TRY(check_oidc_response(key_, response, now_ms));
  const auto provider = TRY(discover(stop));
  const auto redeemed = transfer(token_request(settings_, provider, response.code, secrets.verifier), stop);
  if (!redeemed) return fail(Code::unreachable, "the token request failed: {}", redeemed.error().error.text);
  OidcGrant grant{.tokens = TRY(parse_token_response(*redeemed))};
  grant.claims = TRY(verify(provider, grant.tokens.id_token, secrets.nonce, now_ms, stop));
  if (grant.claims.has_groups_claim || provider.user_info_endpoint.empty()) return grant;
  if (const auto asked = ask_user_info(provider, grant, stop); !asked)
    return fail(Code::unreachable, "the ID token has no claim `{}`, and {}", settings_.groups_claim,
                asked.error().text);
  return grant;
}

Result<void> OidcClient::confirm(OidcGrant& grant, TimeMs now_ms, const std::stop_token& stop) {
  const auto provider = TRY(discover(stop));
  if (grant.tokens.refresh_token.empty()) {
    if (!provider.user_info_endpoint.empty()) return ask_user_info(provider, grant, stop);
    return fail(Code::not_supported, "the provider has no UserInfo endpoint, and issued no refresh token");
  }
  const FormFields form{{"grant_type", "refresh_token"}, {"refresh_token", grant.tokens.refresh_token}};
  const auto response = transfer(grant_request(settings_, provider, form), stop);
  if (!response) return fail(Code::unreachable, "the token request failed: {}", response.error().error.text);
  auto tokens = TRY(parse_token_response(*response, false));
  if (tokens.refresh_token.empty()) tokens.refresh_token = grant.tokens.refresh_token;
  grant.tokens = std::move(tokens);
  if (!grant.tokens.id_token.empty()) {
    auto claims = TRY(verify(provider, grant.tokens.id_token, "", now_ms, stop));
    if (claims.subject != grant.claims.subject) return fail(Code::refused, "the refreshed token is for another user");
    grant.claims = std::move(claims);
  }
  if (grant.claims.has_groups_claim || provider.user_info_endpoint.empty()) return {};
  return ask_user_info(provider, grant, stop);
}

ExternalUser OidcClient::user_of(const OidcGrant& grant) const {
  const auth::IdToken& token = grant.claims;
  // Users can often choose the claimed name, so it only annotates the subject.
  const bool has_name = !token.name.empty() && token.name != token.subject;
  const std::string claimed = printable(token.name.substr(0, kClaimedNameSizeMax)), subject = printable(token.subject);
  return {.name = has_name ? fmt::format("oidc:{} ({})", subject, claimed) : "oidc:" + subject,
          .display_name = has_name ? claimed : subject,
          .origin = settings_.issuer,
          .groups = token.groups};
}

}  // namespace hanse::console
