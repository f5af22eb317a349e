// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's side of the OpenID Connect authorisation code flow, with PKCE.
//
// The node stores nothing for a login in progress, so anonymous requests cannot fill a table. Instead, the browser tab
// keeps a random ticket, and the node derives the state, the nonce and the PKCE verifier from that ticket and a secret
// key. A response is therefore accepted only together with the ticket of the tab that started the login. Thread-safe.
#pragma once

#include <mutex>
#include <stop_token>

#include "access/auth/tokens/discovery.hpp"
#include "access/auth/tokens/id_token.hpp"
#include "os/transfer.hpp"
#include "protocol/types.hpp"
#include "server/console/sign_in/external_user.hpp"
#include "server/console/sign_in/settings.hpp"

namespace hanse::console {

inline constexpr TimeMs kOidcLoginLastsMs = 600'000;

struct OidcSecrets {
  std::string state, nonce, verifier;
};

// The ticket, and the parameters with which the provider redirected the browser to the console.
struct OidcResponse {
  std::string ticket, state, code, error;
};

std::string new_oidc_ticket(TimeMs now_ms);
OidcSecrets derive_oidc_secrets(std::string_view key, std::string_view ticket);
// Checks that the response belongs to its ticket, is in time and has a code. Errors: refused.
Result<OidcSecrets> check_oidc_response(std::string_view key, const OidcResponse& response, TimeMs now_ms);

std::string authorisation_url(const OidcSettings& settings, const std::string& endpoint, const OidcSecrets& secrets);
TransferRequest token_request(const OidcSettings& settings, const auth::ProviderMetadata& provider,
                              const std::string& code, const std::string& verifier);

struct OidcTokens {
  std::string id_token, access_token, refresh_token;
};
// Errors: refused (the code or the refresh token is invalid), unreachable. They quote only the OAuth error code.
Result<OidcTokens> parse_token_response(const TransferResponse& response, bool needs_id_token = true);

// What the node keeps of a login, in order to ask the provider about the user again.
struct OidcGrant {
  OidcTokens tokens;
  auth::IdToken claims;  // Those of the latest ID token, with the groups from UserInfo if the token has none.
};

class OidcClient {
 public:
  explicit OidcClient(OidcSettings settings);

  // These block on the provider. Any error but `refused` means that the provider is unavailable or misconfigured.
  // Returns the URL to which the browser must go.
  Result<std::string> start(const std::string& ticket, const std::stop_token& stop);
  Result<OidcGrant> finish(const OidcResponse& response, TimeMs now_ms, const std::stop_token& stop);
  // Confirms that the user is still valid, by the refresh token or else by UserInfo. It updates `grant` even if it
  // fails, because a refresh token may work only once.
  Result<void> confirm(OidcGrant& grant, TimeMs now_ms, const std::stop_token& stop);

  ExternalUser user_of(const OidcGrant& grant) const;

 private:
  auth::FetchOptions fetch_options(const std::stop_token& stop) const;
  Result<auth::ProviderMetadata> discover(const std::stop_token& stop);
  // An empty `nonce` means that the token was refreshed.
  Result<auth::IdToken> verify(const auth::ProviderMetadata& provider, const std::string& id_token,
                               const std::string& nonce, TimeMs now_ms, const std::stop_token& stop) const;
  Result<void> ask_user_info(const auth::ProviderMetadata& provider, OidcGrant& grant,
                             const std::stop_token& stop) const;

  const OidcSettings settings_;
  const std::string key_;
  std::mutex mutex_;  // Guards the cached metadata.
  auth::ProviderMetadata metadata_;
  std::chrono::steady_clock::time_point metadata_expires_at_;
};

}  // namespace hanse::console
