// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocking requests to an OpenID provider for its endpoints and its signing keys. URLs must use https, or http on
// loopback. Redirects are not followed. Thread-safe.
#pragma once

#include <chrono>
#include <stop_token>
#include <string>
#include <vector>

#include "access/auth/tokens/key_set.hpp"

namespace hanse::auth {

struct FetchOptions {
  std::string ca_pem = {};  // If set, the only trusted CAs.
  std::chrono::seconds timeout{5};
  std::stop_token stop = {};
};

// Every URL has passed check_provider_url(). Only `keys_url` is always present, because a provider that issues nothing
// but access tokens may omit the others.
struct ProviderMetadata {
  std::string authorization_endpoint, token_endpoint;
  std::string keys_url;
  std::vector<std::string> token_auth_methods;  // `token_endpoint_auth_methods_supported`
  std::string user_info_endpoint = {};
};

// Accepts an https URL, or an http URL of a loopback host, without a user name or a fragment. Errors: bad_config.
Result<void> check_provider_url(std::string_view url);

// Parses a discovery document, whose `issuer` must equal `issuer` exactly. Errors: bad_config, bad_encoding.
Result<ProviderMetadata> parse_provider_metadata(std::string_view json, std::string_view issuer);

// Fetches ISSUER/.well-known/openid-configuration. Errors: those of transfer() and parse_provider_metadata().
Result<ProviderMetadata> discover_provider(std::string_view issuer, const FetchOptions& options = {});

// Fetches the claims of the access token's user. Fails with `refused` if the provider rejects the token, with
// `bad_encoding` if the response is malformed, or with an error of transfer().
Result<std::string> fetch_user_info(std::string_view url, std::string_view access_token, const FetchOptions& options);

// Fetches a JWK Set. Errors: those of transfer() and KeySet::parse_published().
Result<KeySet> fetch_key_set(std::string_view url, const FetchOptions& options = {});

}  // namespace hanse::auth
