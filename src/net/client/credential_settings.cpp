// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/credential_settings.hpp"

#include <cstdlib>
#include <filesystem>

#include "net/client/owner_token.hpp"

namespace hanse::net {
namespace {

void fill_tls_settings(ClientCredentials& given, const ClientCredentials& defaults) {
  const auto fill = [&](std::string ClientCredentials::* member) {
    if ((given.*member).empty()) given.*member = defaults.*member;
  };
  // An SDK directory replaces the three files, so one kind is never completed with the other.
  const bool has_files = !given.ca_file.empty() || !given.certificate_file.empty() || !given.key_file.empty();
  if (given.sdk_directory.empty()) {
    fill(&ClientCredentials::ca_file);
    fill(&ClientCredentials::certificate_file);
    fill(&ClientCredentials::key_file);
  }
  if (!has_files) fill(&ClientCredentials::sdk_directory);
  if (given.has_certificate()) fill(&ClientCredentials::tls_protocol);
  fill(&ClientCredentials::server_name);
}

}  // namespace

std::string setting_name(CredentialId id, CredentialSource source) {
  const CredentialSetting& setting = setting_of(id);
  if (source == CredentialSource::environment || setting.option.empty()) return std::string(setting.variable);
  if (source == CredentialSource::options) return std::string(setting.option);
  return fmt::format("the configuration key `{}`", setting.key);
}

ClientCredentials credentials_in_environment() {
  ClientCredentials credentials{.source = CredentialSource::environment};
  for (const CredentialSetting& setting : kCredentialSettings)
    if (const char* value = std::getenv(std::string(setting.variable).c_str())) credentials.*setting.member = value;
  return credentials;
}

ServerUrl with_defaults(ServerUrl server, const ClientCredentials& defaults) {
  const auto split = split_url(server.text);
  if (!split) return server;
  ClientCredentials& given = server.credentials;
  if (!given.has_token() && !split->has_secret()) {
    given.token = defaults.token;
    given.token_file = defaults.token_file;
  }
  if (split->url.is_https) fill_tls_settings(given, defaults);
  return server;
}

ServerUrl with_environment(ServerUrl server) {
  server = with_defaults(std::move(server), credentials_in_environment());
  const auto split = split_url(server.text);
  ClientCredentials& given = server.credentials;
  if (split && is_loopback_host(split->url.host) && !split->has_secret() && !given.has_token() &&
      !given.has_certificate())
    given.token_file = find_owner_token_file(split->url.port);
  return server;
}

ClientCredentials read_credentials(ConfigFile& file, std::string_view section, const std::string& directory) {
  ClientCredentials credentials{.source = CredentialSource::config_file};
  for (const CredentialSetting& setting : kCredentialSettings) {
    if (setting.key.empty()) continue;
    std::string value = file.text_or(section, setting.key, "");
    if (setting.is_path() && !value.empty()) value = std::filesystem::path(directory) / value;
    credentials.*setting.member = std::move(value);
  }
  return credentials;
}

}  // namespace hanse::net
