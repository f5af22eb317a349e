// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands for diagnosis and recovery read a stale node's own head. This marks their result as stale.
#pragma once

#include "admin/layout/local_node.hpp"
#include "base/verdict.hpp"
#include "net/client/server_url.hpp"

namespace hanse::admin {

// Returns a verdict that has passed only if the node answers queries at the group's latest block. Call it before
// reading from the node, which might catch up in between. It waits for a node that is still meeting its peers.
Verdict check_is_current(const net::ServerUrl& native_url, const std::string& group_id);
// Does the same for a local node, which may also be stopped or lack a native port.
Verdict check_is_current(const LocalNode& node, const std::string& group_id);
// Does the same for a Fabric channel of the local node in `folder`. It gives the node a moment to catch up.
Verdict check_channel_is_current(const std::string& folder, const std::string& channel_id);

}  // namespace hanse::admin
