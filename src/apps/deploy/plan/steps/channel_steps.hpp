// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans a Fabric channel's genesis block and the nodes that join it, and reports those that are not ready.
//
// A second genesis block would split the channel. One is therefore created only if the organisation's directory has
// none, the hosts of all Fabric nodes are known, and no node has joined a channel of that name.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

void plan_channel(const Context& context, const Channel& channel, Plan& plan);

// Returns true if the node runs with the fabric.ini and the Fabric certificates that it should have.
bool has_current_fabric_files(const Context& context, const Process& node);

}  // namespace hanse::deploy
