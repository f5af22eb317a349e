// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/client/rpc_options.hpp"

namespace hanse::cli {

void add_credential_options(Command& command, net::ClientCredentials& credentials) {
  for (const net::CredentialSetting& setting : net::kCredentialSettings) {
    if (setting.option.empty()) continue;
    command
        .add_option(std::string(setting.option), credentials.*setting.member,
                    fmt::format("{} (or ${})", setting.description, setting.variable))
        ->type_name(std::string(setting.type));
  }
}

void add_node_options(Command& command, client::Endpoint& endpoint) {
  command.add_option("--rpc", endpoint.url, "node URL (default: http://127.0.0.1:8545, or port 20200 with --group)");
  command.add_option("--group", endpoint.group, "access this group through the FISCO BCOS API; required for SM groups");
  add_credential_options(command, endpoint.credentials);
}

void add_endpoint_options(Command& command, client::Endpoint& endpoint) {
  // apply_named_profile() has already turned the value into other options when the parser sees it.
  command.add_option_function(
             "--profile", [](const std::string&) {}, "saved connection to use (or $HANSE_PROFILE)")
      ->type_name("NAME");
  add_node_options(command, endpoint);
}

}  // namespace hanse::cli
