// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Makes the commands that take a node's directory work on a deployment's directory, whose nodes are on other hosts.
// DIR is that directory, or DIR/NAME for one process. The commands themselves know nothing of it: one that reads a
// process's files runs on the hosts, and one that signs runs here and reaches a node through a relay.
#pragma once

#include "apps/deploy/remote/rpc_relay.hpp"
#include "cli/command.hpp"
#include "cli/parser/typed_command.hpp"

namespace hanse::cli {

// Returns the action that runs the command on the hosts, or an empty one if it runs on this machine.
Action action_on_hosts(const TypedCommand& command, const std::vector<std::string>& words);

// If the command signs and DIR is a deployment's directory, starts a relay and adds its --rpc and --group to `words`.
// Otherwise it returns null. The relay must outlive the command.
Result<std::unique_ptr<deploy::RpcRelay>> relay_to_hosts(const TypedCommand& command, std::vector<std::string>& words);

}  // namespace hanse::cli
