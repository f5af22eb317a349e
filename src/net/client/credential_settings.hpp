// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The names of a client's credentials as command-line options, environment variables and configuration keys
// (docs/develop/connect-securely.md). All commands take them from this table.
#pragma once

#include <array>

#include "base/config_file.hpp"
#include "net/client/server_url.hpp"

namespace hanse::net {

// An index into kCredentialSettings.
enum class CredentialId : std::uint8_t { token_file, token, ca, server_name, certificate, key, sdk, tls_protocol };

struct CredentialSetting {
  std::string ClientCredentials::* member;
  std::string_view option, variable, key;  // A secret has only a variable.
  std::string_view type;                   // For help. FILE and DIR are paths.
  std::string_view description;

  bool is_path() const { return type == "FILE" || type == "DIR"; }
};

inline constexpr std::array<CredentialSetting, 8> kCredentialSettings{{
    {&ClientCredentials::token_file, "--rpc-token-file", "HANSE_RPC_TOKEN_FILE", "token_file", "FILE",
     "file that contains an API key or token"},
    {&ClientCredentials::token, "", "HANSE_RPC_TOKEN", "", "", "an API key or token"},
    {&ClientCredentials::ca_file, "--rpc-ca", "HANSE_RPC_CA", "ca", "FILE",
     "CA certificates to trust instead of the system's"},
    {&ClientCredentials::server_name, "--rpc-server-name", "HANSE_RPC_SERVER_NAME", "server_name", "NAME",
     "name to expect in the node's certificate instead of the URL's host"},
    {&ClientCredentials::certificate_file, "--rpc-certificate", "HANSE_RPC_CERTIFICATE", "certificate", "FILE",
     "client certificate"},
    {&ClientCredentials::key_file, "--rpc-key", "HANSE_RPC_KEY", "key", "FILE",
     "private key for the client certificate"},
    {&ClientCredentials::sdk_directory, "--rpc-sdk", "HANSE_RPC_SDK", "certificates", "DIR",
     "FISCO BCOS SDK directory with the CA, client certificate and key"},
    {&ClientCredentials::tls_protocol, "--rpc-tls-protocol", "HANSE_RPC_TLS_PROTOCOL", "tls_protocol", "NAME",
     "tls, tlcp or tls-sm (default: inferred from the client certificate)"},
}};

constexpr const CredentialSetting& setting_of(CredentialId id) {
  return kCredentialSettings.at(static_cast<std::size_t>(id));
}
// Returns the name by which the user sets a credential in that place, for error messages.
std::string setting_name(CredentialId id, CredentialSource source);

// Returns the value of every variable.
ClientCredentials credentials_in_environment();
// Fills in from `defaults` what the URL and its credentials leave open. TLS settings apply only to an https URL.
ServerUrl with_defaults(ServerUrl server, const ClientCredentials& defaults);
// Fills in the variables. If that leaves no credential, and this user runs the node at the URL, adds its owner's token.
ServerUrl with_environment(ServerUrl server);

// Reads the keys of one section. Paths are relative to `directory`.
ClientCredentials read_credentials(ConfigFile& file, std::string_view section, const std::string& directory);

}  // namespace hanse::net
