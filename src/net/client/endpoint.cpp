// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/endpoint.hpp"

#include <algorithm>
#include <filesystem>

#include "base/encoding/base64.hpp"
#include "base/text_encoding.hpp"
#include "keys/pem_file.hpp"
#include "net/client/credential_settings.hpp"
#include "net/tls/tls_client.hpp"
#include "os/files.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kTokenSizeMax = 16U << 10;
constexpr std::chrono::seconds kTokenReloadInterval{1};

// The token becomes part of an HTTP field, so a line break in it must never pass.
Result<std::string> parse_token(std::string_view text, std::string_view origin) {
  const std::string_view token = trimmed(text);
  if (token.empty()) return fail(Code::bad_config, "{} is empty; it must contain a key or token", origin);
  if (token.size() > kTokenSizeMax || !std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; }))
    return fail(Code::bad_config, "{} must contain only one key or token, without spaces or other lines", origin);
  return std::string(token);
}

Result<std::string> read_token(const ClientCredentials& credentials) {
  const std::string& path = credentials.token_file;
  if (path.empty())
    return credentials.token.empty() ? std::string()
                                     : parse_token(credentials.token, setting_of(CredentialId::token).variable);
  // The error does not quote the path, because users confuse a token with the name of its file.
  if (std::error_code ignored; !std::filesystem::exists(path, ignored))
    return fail(Code::io, "the token file does not exist; check that {} is the path of a file",
                setting_name(CredentialId::token_file, credentials.source));
  const std::string text = TRY(read_text_file(path));
  return parse_token(text, printable(path));
}

Result<PemFile> read_sdk_files(const std::string& directory, std::initializer_list<std::string_view> names) {
  PemFile joined{fmt::format("{}/{}", directory, *names.begin()), {}};
  for (const std::string_view name : names) {
    joined.text += TRY(read_text_file(fmt::format("{}/{}", directory, name)));
    joined.text += '\n';
  }
  return joined;
}

Result<TlsFiles> read_sdk_directory(const std::string& directory, std::string protocol) {
  std::error_code ignored;
  if (protocol.empty()) protocol = std::filesystem::exists(directory + "/sm_sdk.crt", ignored) ? "tlcp" : "tls";
  TlsFiles files{.protocols = std::vector{protocol}};
  if (protocol == "tls") {
    files.authorities = TRY(read_sdk_files(directory, {"ca.crt"}));
    files.certificate = TRY(read_sdk_files(directory, {"sdk.crt"}));
    files.key = TRY(read_sdk_files(directory, {"sdk.key"}));
  } else {
    files.authorities = TRY(read_sdk_files(directory, {"sm_ca.crt"}));
    files.certificate = TRY(read_sdk_files(directory, {"sm_sdk.crt", "sm_ensdk.crt"}));
    files.key = TRY(read_sdk_files(directory, {"sm_sdk.key", "sm_ensdk.key"}));
  }
  return files;
}

Result<TlsFiles> read_client_files(const ClientCredentials& credentials) {
  if (!credentials.sdk_directory.empty())
    return read_sdk_directory(credentials.sdk_directory, credentials.tls_protocol);
  TlsFiles files{.authorities = {credentials.ca_file},
                 .certificate = {credentials.certificate_file},
                 .key = {credentials.key_file}};
  if (!credentials.tls_protocol.empty()) files.protocols = std::vector{credentials.tls_protocol};
  if (!credentials.ca_file.empty()) files.authorities.text = TRY(read_pem_file(credentials.ca_file));
  if (credentials.certificate_file.empty()) return files;
  files.certificate.text = TRY(read_pem_file(credentials.certificate_file));
  files.key.text = TRY(read_open_key_file(credentials.key_file));
  return files;
}

TlsClientHints hints_for(const ClientCredentials& credentials) {
  using enum CredentialId;
  const auto name = [&](CredentialId id) { return setting_name(id, credentials.source); };
  TlsClientHints hints;
  hints.wrong_name = fmt::format("; use that host in the URL, or give the expected name with {}", name(server_name));
  hints.untrusted_ca = credentials.sdk_directory.empty()
                           ? fmt::format("; give the server's CA with {}", name(ca))
                           : fmt::format("; check that {} belongs to this node's organisation", name(sdk));
  if (!credentials.has_certificate())
    hints.certificate_rejected =
        fmt::format("; give a client certificate with {} and {}, or with {}", name(certificate), name(key), name(sdk));
  return hints;
}

}  // namespace

std::string required_server_name(const SplitUrl& split, const ClientCredentials& credentials) {
  if (!credentials.server_name.empty()) return credentials.server_name;
  const bool exposes_secret = (credentials.has_token() || split.has_secret()) && !is_loopback_host(split.url.host);
  return credentials.sdk_directory.empty() || exposes_secret ? split.url.host : "";
}

Endpoint::Endpoint(const ServerUrl& server, SplitUrl split)
    : split_(std::move(split)), credentials_(server.credentials), name_(redact_url(server.text)) {}

Result<std::shared_ptr<const Endpoint>> Endpoint::open(const ServerUrl& server) {
  TRY(check_server_url(server));
  const ClientCredentials& credentials = server.credentials;
  auto split = TRY(split_url(server.text));
  std::shared_ptr<Endpoint> endpoint(new Endpoint(server, std::move(split)));
  endpoint->token_ = TRY(read_token(credentials));
  endpoint->token_read_at_ = Clock::now();
  if (!endpoint->url().is_https) return endpoint;
  TlsClientOptions options;
  options.files = TRY(read_client_files(credentials));
  options.server_name = required_server_name(endpoint->split_, credentials);
  options.requires_node_certificate = !credentials.sdk_directory.empty();
  options.hints = hints_for(credentials);
  endpoint->tls_ = TRY(TlsContext::for_client(options));
  return endpoint;
}

std::string Endpoint::authorization() const {
  const std::string& user_info = split_.user_info;
  if (!user_info.empty()) return "Basic " + to_base64(user_info.contains(':') ? user_info : user_info + ':');
  if (!credentials_.has_token()) return {};
  const std::lock_guard lock(mutex_);
  if (Clock::now() - token_read_at_ >= kTokenReloadInterval) reload_token_locked();
  return "Bearer " + token_;
}

bool Endpoint::reload_token() const {
  const std::lock_guard lock(mutex_);
  return reload_token_locked();
}

bool Endpoint::reload_token_locked() const {
  token_read_at_ = Clock::now();
  // A pipe can be read only once, and opening it again could block.
  if (std::error_code ignored; !std::filesystem::is_regular_file(credentials_.token_file, ignored)) return false;
  auto token = read_token(credentials_);
  if (!token || *token == token_) return false;
  token_ = std::move(*token);
  return true;
}

std::string Endpoint::hide_secrets(std::string text) const {
  constexpr std::string_view kMask = "***";
  constexpr std::size_t kSecretSizeMin = 8;  // A shorter text also occurs in ordinary words.
  const std::lock_guard lock(mutex_);
  const std::string password = split_.user_info.substr(split_.user_info.find(':') + 1);
  for (const std::string& secret : {token_, split_.key, password}) {
    if (secret.size() < kSecretSizeMin) continue;
    for (std::size_t at = text.find(secret); at != text.npos; at = text.find(secret, at + kMask.size()))
      text.replace(at, secret.size(), kMask);
  }
  return text;
}

}  // namespace hanse::net
