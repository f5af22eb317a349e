// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/discovery.hpp"

#include <algorithm>

#include "access/auth/tokens/json_document.hpp"
#include "access/auth/tokens/uri.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/text_encoding.hpp"
#include "os/transfer.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kProviderUrlBytesMax = 2048;

Result<std::string> get_from_provider(
    std::string_view url, const FetchOptions& options,
    std::vector<std::string> headers = {"Accept: application/json, application/jwk-set+json"},
    Code denied = Code::unreachable) {
  TRY(check_provider_url(url));
  const std::string_view shown = url.substr(0, url.find('?'));  // A query might contain a secret.
  auto response = transfer({.url = std::string(url),
                            .headers = std::move(headers),
                            .ca_pem = options.ca_pem,
                            .uses_curl_environment = !is_loopback_authority(uri_authority(url)),
                            .timeout = options.timeout,
                            .response_bytes_max = kKeySetBytesMax,
                            .is_get = true},
                           options.stop);
  if (!response) return fail(response.error().error, "{}: {}", shown, response.error().error.text);
  if (response->status != 200) {
    return fail(response->status == 401 ? denied : Code::unreachable, "{} returned HTTP status {}{}", shown,
                response->status, response->status / 100 == 3 ? "; redirects are not followed" : "");
  }
  if (response->is_truncated) return fail(Code::too_large, "{} returned more than 1 MiB", shown);
  return std::move(response->body);
}

// Returns an empty string if the document has no such endpoint.
Result<std::string> read_endpoint(JsonNode document, std::string_view name, std::string_view issuer) {
  if (!document[name].exists()) return std::string();
  const std::string_view url = document[name].string().value_or("");
  if (const auto checked = check_provider_url(url); !checked)
    return fail(Code::bad_config, "the discovery document's {} is invalid: {}", name, checked.error().text);
  // A remote provider must not direct requests to plain-text services on this machine.
  if (issuer.starts_with("https://") && !url.starts_with("https://"))
    return fail(Code::bad_config, "the discovery document's {} does not use https", name);
  return std::string(url);
}

}  // namespace

Result<void> check_provider_url(std::string_view url) {
  const std::string_view authority = uri_authority(url);
  if (authority.contains('@')) return fail(Code::bad_config, "the URL must not contain a user name or password");
  const UrlParts parts(url);
  if (url.size() > kProviderUrlBytesMax || !is_uri(url) || url.contains('#') || !is_host_and_port(authority) ||
      !parts.is_http_or_https())
    return fail(Code::bad_config, "expected a URL such as https://login.example.com/path");
  if (parts.scheme == "http" && !is_loopback_authority(authority))
    return fail(Code::bad_config, "the URL must use https; http is accepted only for loopback addresses");
  return {};
}

Result<ProviderMetadata> parse_provider_metadata(std::string_view json, std::string_view issuer) {
  const auto document = JsonDocument::parse(json);
  if (!document) return fail(Code::bad_encoding, "the discovery document {}", document.error().text);
  const JsonNode root = document->root();
  if (const std::string_view named = root["issuer"].string().value_or(""); named != issuer) {
    return fail(Code::bad_config, "the discovery document names the issuer \"{}\", but \"{}\" is configured",
                printable(named.substr(0, 200)), printable(issuer));
  }
  ProviderMetadata metadata;
  metadata.authorization_endpoint = TRY(read_endpoint(root, "authorization_endpoint", issuer));
  metadata.token_endpoint = TRY(read_endpoint(root, "token_endpoint", issuer));
  metadata.keys_url = TRY(read_endpoint(root, "jwks_uri", issuer));
  if (metadata.keys_url.empty()) return fail(Code::bad_config, "the discovery document has no jwks_uri");
  metadata.token_auth_methods = root["token_endpoint_auth_methods_supported"].strings();
  // Most uses of a provider do not need this endpoint, so an unusable one is no error.
  metadata.user_info_endpoint = read_endpoint(root, "userinfo_endpoint", issuer).value_or("");
  return metadata;
}

Result<ProviderMetadata> discover_provider(std::string_view issuer, const FetchOptions& options) {
  const std::string_view base = issuer.substr(0, issuer.size() - (issuer.ends_with('/') ? 1 : 0));
  const std::string json = TRY(get_from_provider(fmt::format("{}/.well-known/openid-configuration", base), options));
  return parse_provider_metadata(json, issuer);
}

Result<std::string> fetch_user_info(std::string_view url, std::string_view access_token, const FetchOptions& options) {
  if (access_token.empty() || std::ranges::any_of(access_token, [](char c) { return c <= ' ' || c > '~'; }))
    return fail(Code::bad_encoding, "the provider returned no usable access token");
  return get_from_provider(
      url, options, {"Accept: application/json", fmt::format("Authorization: Bearer {}", access_token)}, Code::refused);
}

Result<KeySet> fetch_key_set(std::string_view url, const FetchOptions& options) {
  const std::string json = TRY(get_from_provider(url, options));
  return KeySet::parse_published(json);
}

}  // namespace hanse::auth
