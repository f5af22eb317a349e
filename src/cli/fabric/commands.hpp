// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Registers the Fabric commands. Their logic is in admin/channels.
#pragma once
#include "cli/command.hpp"
#include "cli/dev/dev.hpp"

namespace hanse::fabric {

void add_channel(cli::Commands& commands);    // Adds channel new, join, update, list and prove.
void add_chaincode(cli::Commands& commands);  // Adds chaincode run, deploy, invoke and query.
void add_migrate(cli::Commands& commands);    // Adds the commands that move a Fabric network to Hanse.
cli::DevExtension dev_extension();            // Returns the --fabric option of `hanse dev`.

void add_snapshot_commands(cli::Commands& commands, cli::Command& channel);  // Called by add_channel().

struct PeerChoice;
void add_handover(cli::Commands& commands, cli::Command& migrate);
void add_sign_option(cli::Command& app, std::vector<std::string>& signers);
void add_peer_options(cli::Command& app, PeerChoice& peer);  // Adds --dir and --node.

}  // namespace hanse::fabric
