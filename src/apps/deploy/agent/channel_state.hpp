// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent's part in Fabric channels. After a node has joined a channel, the agent keeps the genesis block in
// DATA/NAME/channels/, so that the block is never created again if the operator's machine loses it.
#pragma once

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

// Adds the channels that the node in `directory` has joined and, if it is running, their readiness. Errors: io.
Result<void> observe_channels(const std::string& directory, const std::string& monitoring, ProcessState& state);

// Errors: bad_request, and those of summarise_genesis() and join_running_node().
Result<Done> join_channel(const std::string& directory, const JoinRequest& request);

}  // namespace hanse::deploy
