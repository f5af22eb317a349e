// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The URL of a JSON-RPC server together with the credentials for that server. The two travel as one value, so that a
// token cannot reach another server by mistake, and formatting the value never shows a secret.
#pragma once

#include <string>
#include <string_view>

#include "net/address.hpp"

namespace hanse::net {

// Where the user sets credentials. Error messages name the settings of that place.
enum class CredentialSource : std::uint8_t { options, environment, config_file };

// Empty strings are not set. credential_settings.hpp describes each member.
struct ClientCredentials {
  std::string ca_file = {}, server_name = {};
  std::string certificate_file = {}, key_file = {};
  std::string sdk_directory = {}, tls_protocol = {};
  std::string token_file = {}, token = {};
  CredentialSource source = CredentialSource::options;

  bool has_token() const { return !token_file.empty() || !token.empty(); }
  bool has_certificate() const { return !certificate_file.empty() || !sdk_directory.empty(); }
  bool operator==(const ClientCredentials&) const = default;
};

struct ServerUrl {
  ServerUrl() = default;
  ServerUrl(std::string url, ClientCredentials given = {}) : text(std::move(url)), credentials(std::move(given)) {}
  ServerUrl(const char* url) : text(url) {}

  bool operator==(const ServerUrl&) const = default;

  std::string text;  // It may contain a key. Show it only through redact_url().
  ClientCredentials credentials;
};

struct SplitUrl {
  HttpUrl url;
  std::string user_info;  // "user:password", percent-decoded
  std::string key;        // The T of a path that ends in /key/T.

  bool has_secret() const { return !user_info.empty() || !key.empty(); }
};
// Accepts what parse_url() does, and "user:password@" before the host. Errors: bad_config, without secrets.
Result<SplitUrl> split_url(std::string_view text);

// Returns the URL without its user, password and query. The path is shown only as far as it is known not to be secret.
// The text need not be a valid URL.
std::string redact_url(std::string_view text);

// Returns true for `localhost` and for loopback addresses.
bool is_loopback_host(const std::string& host);

// Rejects settings that contradict each other or the URL, and secrets that would cross a network without TLS. It reads
// no files. Errors: bad_config.
Result<void> check_server_url(const ServerUrl& server);

}  // namespace hanse::net

template <>
struct fmt::formatter<hanse::net::ServerUrl> : fmt::formatter<std::string_view> {
  auto format(const hanse::net::ServerUrl& url, fmt::format_context& context) const {
    return fmt::formatter<std::string_view>::format(hanse::net::redact_url(url.text), context);
  }
};
