// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The options by which every client command selects a node and its credentials.
#pragma once

#include "cli/command.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::cli {

// Adds --rpc-token-file, --rpc-ca and the other options of net::kCredentialSettings.
void add_credential_options(Command& command, net::ClientCredentials& credentials);
// Adds --rpc, the credentials and --group.
void add_node_options(Command& command, client::Endpoint& endpoint);
// Adds the same options and --profile.
void add_endpoint_options(Command& command, client::Endpoint& endpoint);

}  // namespace hanse::cli
